// simpler_triggers.hpp: how shrinking changes faults that begin or end at an event.
#pragma once
#include <optional>
#include <vector>

#include "faults/plan/mend_triggers.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Returns the resolved plan, but with the lines of `plan` that have a target such as "event.peer". Such a target says
/// more than a number, and it stays right if the event moves to another process.
std::vector<Fault> with_event_targets(std::vector<Fault> resolved_plan, const std::vector<Fault>& plan);

/// Returns simpler forms of one line of the plan, the simplest first. Nothing if the line has no trigger and no name.
/// If `may_run` is true, this runs the scenario to find out when the line begins.
std::vector<Fault> simpler_triggers(const Scenario&, std::size_t line, bool may_run);

/// Runs the scenario, and replaces each trigger that MPI ranks reject by the time at which it fired, plus `delay`.
/// Returns nothing if such a fault did not begin.
std::optional<Scenario> with_times_for_ranks(Scenario, Duration delay);

}  // namespace faultline
