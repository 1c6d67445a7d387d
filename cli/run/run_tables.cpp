#include "cli/run/run_tables.hpp"

#include <algorithm>
#include <map>

#include "check/measure/waits.hpp"
#include "run/console/problems.hpp"
#include "run/system/system_under_test.hpp"
#include "sim/core/safe_text.hpp"
#include "sim/scenario/limits.hpp"

namespace faultline::cli {
namespace {

/// The same word as in `expect`. Limits::results has the order of the enumerators.
std::string word_for_outcome(OperationResult result) {
  static_assert(std::size(Limits::results) == static_cast<std::size_t>(OperationResult::Open) + 1);
  return std::string(Limits::results[static_cast<std::size_t>(result)]);
}

/// The cells from due_ms to unanswered_ms.
std::string time_cells_of(const ClientOperation& o, Time end_of_run, const SystemUnderTest& system) {
  const auto cell = [](bool exists, Duration time) { return exists ? faultline::milliseconds(time) : ""; };
  const std::optional<Time> start = system.start_of(o);
  const bool has_ended = o.is_answered() || o.result == OperationResult::Unknown;
  return faultline::milliseconds(o.due.time_since_epoch()) + ',' +
         cell(start.has_value(), start.value_or(Time{}).time_since_epoch()) + ',' +
         cell(has_ended, o.ended.time_since_epoch()) + ',' + cell(o.is_answered(), o.latency()) + ',' +
         cell(lacks_answer(o), end_of_run - o.due);
}

}  // namespace

std::string operations_csv(const Measurements& m, const MachineNames& machines) {
  std::map<ProcessId, std::string> region_of;
  for (const auto& [region, members] : m.regions)
    for (const ProcessId p : members) region_of[p] = csv_cell(region);
  std::vector<const ClientOperation*> in_order;
  in_order.reserve(m.operations.size());
  for (const ClientOperation& o : m.operations) in_order.push_back(&o);
  std::ranges::stable_sort(in_order, {}, &ClientOperation::due);
  std::string text = "client,region,operation,outcome,due_ms,start_ms,end_ms,latency_ms,unanswered_ms\n";
  for (const ClientOperation* o : in_order) {
    text += csv_cell(machines.find(o->client).value_or(std::to_string(index(o->client))));
    text += ',' + region_of[o->client] + ',' + csv_cell(m.kinds[o->kind]) + ',' + word_for_outcome(o->result) + ',';
    text += time_cells_of(*o, m.end, system_of(machines)) + '\n';
  }
  return text;
}

std::optional<std::string> write_run_tables(const RunArguments& arguments, const RunResult& result,
                                            const Console& console) {
  std::optional<std::string> no_series;
  if (!arguments.series.empty()) {
    no_series = write_file(arguments.series, to_csv(time_series(*result.measured)));
    if (!result.measured->unmeasured.empty())
      complain("warning: the series counts no requests, because " + result.measured->unmeasured, console);
  }
  if (arguments.operations.empty()) return no_series;
  const Measurements& m = *result.measured;
  const auto no_operations = write_file(arguments.operations, operations_csv(m, result.machine_names));
  const std::string warning = "warning: " + arguments.operations;
  if (!m.unmeasured.empty()) complain(warning + " lacks requests, because " + m.unmeasured, console);
  else if (m.operations.empty())
    complain(warning + " has no rows, because no client made a request that has a response", console);
  if (m.never_made > 0)
    complain(warning + " has no rows for " + counted(m.never_made, "request") +
                 " still queued behind an earlier one at the end",
             console);
  return no_series ? no_series : no_operations;
}

}  // namespace faultline::cli
