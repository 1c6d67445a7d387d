// running_clocks.hpp: does a violation need the clocks of a search, which stand still between two timers?
#pragma once
#include "check/check.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Runs the schedule of `way` with the clocks and the latency of `file`. A timer that finds its deadline moved is
/// usually set again, so this also tries schedules in which some timers fire twice. true: one of these runs has the
/// violation. false proves nothing.
bool happens_with_running_clocks(const Finding& violation, Scenario way, const Scenario& file);

}  // namespace faultline
