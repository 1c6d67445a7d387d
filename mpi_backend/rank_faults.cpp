// Faults with a target such as `leader`, which one process cannot resolve alone. Each rank reports the status of its
// processes to the coordinator. The coordinator resolves the targets, and sends them to all ranks.
#include <algorithm>

#include "mpi_backend/hosted_process.hpp"

namespace faultline::mpi {

void Rank::report_status(const StatusReport& report) {
  if (!known_faults_.contains(report.fault)) open_faults_.insert(report.fault);
  const int to = coordinator();
  if (to == rank_) on(rank_, report);
  else send_to(to, report);
}

void Rank::on(int, const StatusReport& report) {
  if (index(report.process) >= processes_) return;
  const auto [reports, is_first] = reports_.try_emplace(report.fault);
  if (is_first) reports->second.since = Clock::now();
  reports->second.by_process[report.process] = report.status;
}

/// Resolves the targets of all faults for which the reports are complete.
void Rank::resolve_targets() {
  std::erase_if(reports_, [this](const auto& entry) {
    const auto& [fault, reports] = entry;
    if (known_faults_.contains(fault)) return true;  // the coordinator before this one has resolved them
    if (!is_complete(reports)) return false;
    resolve_targets(fault, reports);
    return true;
  });
}

/// Have all processes reported, or had enough time?
bool Rank::is_complete(const StatusReports& reports) const {
  constexpr auto timeout = std::chrono::milliseconds(300);
  std::size_t expected = 0;
  for (std::uint32_t p = 0; p < processes_; ++p) expected += peer(rank_of(ProcessId{p})).is_silent ? 0 : 1;
  return reports.by_process.size() >= expected || Clock::now() - reports.since >= timeout;
}

void Rank::resolve_targets(std::uint64_t fault, const StatusReports& reports) {
  std::vector<ProcessStatus> statuses(processes_, ProcessStatus{.up = false, .paused = false, .leader = {}});
  for (const auto& [p, status] : reports.by_process) statuses[index(p)] = status;
  const ResolvedTargets resolved = hosted_.front()->simulator.resolve(static_cast<std::size_t>(fault), statuses);
  broadcast(resolved);
  on(rank_, resolved);
}

void Rank::on(int, const ResolvedTargets& resolved) {
  if (hosted_.empty()) return early_targets_.push_back(resolved);
  open_faults_.erase(resolved.line);
  if (!known_faults_.insert(resolved.line).second) return;
  for (const auto& process : hosted_) {
    process->resolved_targets.push_back(resolved);
    plan(*process);
  }
}

}  // namespace faultline::mpi
