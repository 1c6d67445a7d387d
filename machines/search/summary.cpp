#include "machines/search/summary.hpp"

#include <algorithm>

#include "faults/plan/machine_activity.hpp"
#include "faults/summary/stalls.hpp"
#include "machines/search/mpi_job.hpp"
#include "machines/search/random_faults.hpp"
#include "sim/fault/kill.hpp"

namespace faultline {
namespace {

/// Lists the fault types that were planned or are `possible`, and keeps an unused row with the name `optional_kind`.
void fit_summary_to(const std::vector<std::string>& possible, TriedSummary& tried,
                    std::string_view optional_kind = {}) {
  tried.messages.clear();  // the kinds of packet say nothing about the programs
  std::erase_if(tried.faults, [&](const TriedSummary::FaultRow& row) {
    return row.planned == 0 && row.kind != optional_kind && !std::ranges::contains(possible, row.kind);
  });
  for (const std::string& kind : possible)
    if (!std::ranges::contains(tried.faults, kind, &TriedSummary::FaultRow::kind)) tried.faults.push_back({kind});
}

}  // namespace

std::uint8_t classify_machine_fault(const Fault& fault) {
  return is_kill(fault) ? tried_kind_of_kills : static_cast<std::uint8_t>(fault.what.index());
}

bool has_kill_or_crash(const TriedByRun& run) {
  return std::ranges::any_of(run.plan, [](const TriedByRun::LineOfPlan& line) {
    return line.had_effect && (line.kind == tried_kind_of_kills || line.kind == AnyFault{CrashFault{}}.index());
  });
}

void fit_machine_summary(const Scenario& scenario, TriedSummary& tried) {
  fit_summary_to(kinds_of_machine_faults(scenario, {}), tried, DiskFault::about.name);
}

void fit_job_summary(const Scenario& scenario, TriedSummary& tried) {
  fit_summary_to(kinds_of_job_faults(scenario, {}), tried);
}

}  // namespace faultline
