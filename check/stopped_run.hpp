// stopped_run.hpp: the beginning of a run. A lower `until` would give another run, because the finale of machines
// moves.
#pragma once
#include "check/judged_run.hpp"

namespace faultline {

/// As judged_run(), but the run ends at `stop`, which is at most Scenario::until. It is not extended.
JudgedRun judged_run_up_to(Time stop, const Scenario&, const Deployment&, const JudgedRunOptions&);

}  // namespace faultline
