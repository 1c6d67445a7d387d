// effort.hpp: decides how many runs a regression test needs, and how long they are.
//
// How often variations fail is measured when the failure is saved, while the bug still exists.
#pragma once
#include <chrono>
#include <functional>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Adds to the `host` of a failure how often its variations fail too. Takes at most half of `shrinking_time`. `events`
/// are those of its own run.
Scenario with_failure_rate(Scenario, std::uint64_t events, std::chrono::milliseconds shrinking_time,
                           const std::function<bool()>& goes_on);

/// The number of variations that must pass. A schedule fixes the order of events, so a file that has one needs none.
std::uint64_t required_variations(const Scenario& saved);
/// The `until` of each longer run, in ascending order.
std::vector<Time> ends_of_longer_runs(const Scenario& saved);

/// `events` are those of the saved run.
std::uint64_t most_events_of_longer_run(std::uint64_t events);
std::uint64_t most_events_of_variation(const Scenario& saved, std::uint64_t events);

}  // namespace faultline
