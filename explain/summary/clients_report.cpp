#include "explain/summary/clients_report.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ostream>
#include <set>

#include "run/console/measured_text.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/limits.hpp"

namespace faultline::explain {
namespace {

/// The operations of one kind, of all clients or of those in one region.
struct OperationRow {
  std::string region;
  OperationSummary counts;
  Waits waits;
};

/// A row for each kind that the clients have asked for. `clients` is empty for all clients.
std::vector<OperationRow> operation_rows(const Measurements& m, const std::string& region = "",
                                         const std::set<ProcessId>& clients = {}) {
  const auto is_here = [&](const ClientOperation& o) { return region.empty() || clients.contains(o.client); };
  Measurements here;
  here.kinds = m.kinds;
  std::ranges::copy_if(m.operations, std::back_inserter(here.operations), is_here);
  std::vector<OperationRow> rows;
  for (std::uint32_t kind = 0; const OperationSummary& counts : summarize(here)) {
    const auto is_chosen = [&](const ClientOperation& o) { return o.kind == kind && is_here(o); };
    if (std::ranges::any_of(here.operations, is_chosen))
      rows.push_back({region, counts, waits_for_answers(m, is_chosen)});
    ++kind;
  }
  return rows;
}

std::vector<OperationRow> rows_by_region(const Measurements& m) {
  std::vector<OperationRow> rows;
  for (const auto& [region, members] : m.regions)
    std::ranges::copy(operation_rows(m, region, {members.begin(), members.end()}), std::back_inserter(rows));
  return rows;
}

/// Leaves out the columns of results that no operation had, and latencies if all answers came at once. Returns
/// whether a latency is a lower bound.
bool print_operation_table(const std::vector<OperationRow>& rows, const Console& console) {
  using Count = std::pair<const char*, std::uint64_t OperationSummary::*>;
  std::vector<Count> counts{{"succeeded", &OperationSummary::succeeded}};
  for (const Count& count : {Count{"failed", &OperationSummary::failed}, Count{"refused", &OperationSummary::refused},
                             Count{"unknown", &OperationSummary::unknown}, Count{"pending", &OperationSummary::open}})
    if (std::ranges::any_of(rows, [&](const OperationRow& row) { return row.counts.*count.second > 0; }))
      counts.push_back(count);
  const bool has_latency =
      std::ranges::any_of(rows, [](const OperationRow& row) { return row.counts.latency.max > Duration{}; });
  ConsoleTable table;
  std::vector<ConsoleTable::Cell> heading{{""}};
  for (const Count& count : counts) heading.push_back({count.first, Style::Dim, true});
  for (const std::string_view quantile : Limits::quantiles)
    if (has_latency) heading.push_back({std::string(quantile), Style::Dim, true});
  table.row(std::move(heading));
  bool has_lower_bound = false;
  for (const OperationRow& row : rows) {
    std::vector<ConsoleTable::Cell> cells{
        {row.counts.kind + (row.region.empty() ? "" : " in " + printable(row.region))}};
    for (const Count& count : counts) cells.push_back({grouped(row.counts.*count.second), Style::Plain, true});
    for (const std::string_view quantile : Limits::quantiles) {
      if (!has_latency) break;
      const bool is_known = row.waits.arrived > 0;
      cells.push_back({is_known ? rounded(row.waits.at(quantile)) : "-", Style::Plain, true});
      has_lower_bound = has_lower_bound || (is_known && row.waits.at(quantile).is_lower_bound);
    }
    table.row(std::move(cells));
  }
  table.print(console);
  return has_lower_bound;
}

/// A reader must not take such a time for the latency of an answer, or for the length of an outage.
void explain_lower_bounds(const Measurements& m, const Console& console) {
  const std::uint64_t missing = waits_for_answers(m).missing;
  const std::string why = missing == 0 ? "the run ended in an outage."
                                       : counted(missing, "request") +
                                             " got no response. An unanswered request counts until the end of the run, "
                                             "even if its client continued.";
  print_wrapped("A time after > is a lower bound, because " + why + " The slowest response took " +
                    rounded(summarize_all(m).latency.max) + ".",
                Style::Plain, console);
}

/// Names the first requests whose clients do not know whether they took effect.
void print_unanswered(const Measurements& m, const MachineNames& machines, const Console& console) {
  constexpr std::size_t most = 3;
  const Duration usual = summarize_all(m).latency.p99;
  std::size_t count = 0;
  for (const ClientOperation& o : m.operations) {
    const bool is_unknown = o.result == OperationResult::Unknown;
    const bool is_late = o.result == OperationResult::Open && m.end - o.due > usual;  // and was not made just now
    if (!is_unknown && !is_late) continue;
    if (++count > most) continue;
    const std::string request = o.text.empty() ? m.kinds[o.kind] : value_in_words(o.text);
    const std::string client = machines.find(o.client).value_or("process " + std::to_string(index(o.client)));
    print_wrapped(std::string(is_unknown ? "unknown: " : "pending: ") + request + " by " + client + ", invoked at " +
                      rounded(o.due + o.waited),
                  Style::Plain, console);
  }
  if (count > most)
    console.out << "  and " << grouped(count - most) << " more " << system_of(machines).words().unanswered << '\n';
}

/// Adds "latency_ns", and in "at_least" the names of the percentiles that are lower bounds.
void add_waits_json(const Waits& waits, nlohmann::ordered_json& row) {
  if (waits.arrived == 0) return;
  std::vector<std::string> lower_bounds;
  for (const std::string_view quantile : Limits::quantiles) {
    row["latency_ns"][std::string(quantile)] = waits.at(quantile).time.count();
    if (waits.at(quantile).is_lower_bound) lower_bounds.emplace_back(quantile);
  }
  row["at_least"] = lower_bounds;
}

nlohmann::ordered_json operation_json(const OperationRow& row) {
  const OperationSummary& k = row.counts;
  nlohmann::ordered_json json{{"kind", k.kind},       {"succeeded", k.succeeded}, {"failed", k.failed},
                              {"refused", k.refused}, {"unknown", k.unknown},     {"open", k.open}};
  add_waits_json(row.waits, json);
  return json;
}

}  // namespace

void print_operations(const Measurements& m, const MachineNames& machines, const Console& console) {
  std::vector<OperationRow> rows = operation_rows(m);
  const std::vector<OperationRow> regional = rows_by_region(m);
  if (!regional.empty() && regional.front().region != regional.back().region)
    rows.insert(rows.end(), regional.begin(), regional.end());
  if (print_operation_table(rows, console)) explain_lower_bounds(m, console);
  print_unanswered(m, machines, console);
  const auto has_waited = [](const ClientOperation& o) { return o.waited > Duration{}; };
  if (summarize_all(m).latency.max > Duration{} && std::ranges::any_of(m.operations, has_waited))
    console.out << "  Latency includes the time that a request was queued behind its client's earlier requests.\n";
}

void print_deliveries(const Measurements& m, const Console& console) {
  const Waits waits = waits_for_deliveries(m);
  if (waits.arrived + waits.missing == 0) return;
  console.heading("Deliveries");
  console.out << "  " << counted(waits.arrived + waits.missing, "client message") << ": p50 " << rounded(waits.p50)
              << ", p99 " << rounded(waits.p99) << ", max " << rounded(waits.max) << '\n';
  if (waits.missing > 0)
    print_wrapped(grouped(waits.missing) + " of them had not arrived at the end; a time after > is a lower bound",
                  Style::Doubt, console);
}

void add_clients_json(const Measurements& m, nlohmann::ordered_json& report) {
  report["operations"] = nlohmann::ordered_json::array();
  for (const OperationRow& row : operation_rows(m)) report["operations"].push_back(operation_json(row));
  for (const OperationRow& row : rows_by_region(m)) report["regions"][row.region].push_back(operation_json(row));
  if (const Waits waits = waits_for_deliveries(m); waits.arrived + waits.missing > 0) {
    report["deliveries"] = {{"arrived", waits.arrived}, {"open", waits.missing}};
    add_waits_json(waits, report["deliveries"]);
  }
  if (!m.unmeasured.empty()) report["unmeasured"] = m.unmeasured;
}

}  // namespace faultline::explain
