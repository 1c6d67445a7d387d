// premature.hpp: which violations count in a run that finished early (Scenario::finish_from).
//
// Final reads and final commands may assume that replicas and background jobs have had time to catch up. An early
// finish does not grant that time, so what they find is only a suspicion, unless the same read was legal at any time.
#pragma once
#include "check/check.hpp"

namespace faultline {

/// Whether it sends random requests until the final-read phase.
inline bool is_endless(const MachineWorkload& workload) { return !workload.requests && !workload.most_requests; }

inline bool has_history(const MachineGroup& group) { return group.workload || !group.history.model.empty(); }
/// Whether the group makes final reads or runs final commands.
inline bool has_final_phase(const MachineGroup& group) { return group.workload || !group.final_commands.empty(); }
/// Whether a command of the group may check the work of the clients.
inline bool may_run_final_check(const MachineGroup& group) {
  return !group.final_commands.empty() || (group.is_client && !group.workload);
}

/// Whether the consistency model of the run's history allows stale reads.
bool requires_only_convergence(const Scenario&);

/// Whether a run that finishes at the usual time might not have this violation of `check`. `record` is the position in
/// the trace at which it was certain, or nothing for the end.
bool may_be_premature(std::string_view check, std::optional<std::uint64_t> record, const Scenario&, const RunFacts&);

/// Makes these violations inconclusive.
void doubt_premature_violations(std::vector<Finding>&, const Scenario&, const RunFacts&);

}  // namespace faultline
