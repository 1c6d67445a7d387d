// control_run.hpp: the same scenario without its faults, which shows what a system is meant to keep doing.
//
// A job exits when it is done, and a server may close a port after its start. Neither has failed to recover, although
// a fault came first. Only a checker that is about to report such an outage asks for the run.
#pragma once
#include "check/judge/judged_run.hpp"

namespace faultline {

/// Returns a RunFacts::without_faults for `run`, which makes the control run at its first call. If that is interrupted,
/// so is `run`. The arguments must outlive the function.
std::function<const RunFacts&()> control_on_demand(const Scenario&, const Deployment&, const JudgedRunOptions&,
                                                   JudgedRun& run);

}  // namespace faultline
