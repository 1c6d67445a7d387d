// rank_timing.hpp: prepares a shrunk failure for MPI ranks.
//
// Ranks can enforce the order of a simulated run in which each process has a simulator of its own. That order differs
// from the usual one only among simultaneous events, so moving a fault by a nanosecond restores a lost failure.
#pragma once
#include "faults/workers/trial.hpp"

namespace faultline {

struct RetimedFailure {
  Scenario scenario;
  Failure failure;
};

/// Leaves time after the failure, replaces the triggers that ranks reject by times, and separates simultaneous events,
/// each as far as that preserves the failure. Returns nothing if the longer run lacks the failure. Runs the scenario in
/// this process, so the failure must not be a crash or a hang.
std::optional<RetimedFailure> retime_for_ranks(const Scenario& shrunk, const Failure&,
                                               const std::function<bool()>& should_continue);

}  // namespace faultline
