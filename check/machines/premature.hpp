// premature.hpp: which violations count in a run that finished early (Scenario::finish_from).
//
// Final reads and final commands may assume that replicas and background jobs have had time to catch up. An early
// finish does not grant that time, so what they find is only a suspicion, unless the same read was legal at any time.
#pragma once
#include "check/check.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Whether the consistency model of the run's history allows stale reads.
bool requires_only_convergence(const Scenario&);
/// Whether a violation of HISTORY with this code may only be a stale read that the consistency model allows.
bool may_be_stale_read(std::string_view code, const Scenario&);

/// Whether a run that finishes at the usual time might not have this violation of `check`. `record` is the position in
/// the trace at which it was certain, or nothing for the end.
bool may_be_premature(std::string_view check, std::optional<std::uint64_t> record, const Scenario&, const RunFacts&);

}  // namespace faultline
