// selection.hpp: chooses the few entries of a timeline that a reader needs.
#pragma once
#include "explain/timeline/timeline.hpp"

namespace faultline::explain {

/// One numbered step. It has several entries if there is no room for a step per fault.
using TimelineStep = std::vector<Entry>;

/// So a timeline has 15 with the violation and the decisive step.
inline constexpr std::size_t most_timeline_steps = 13;

/// The steps before the run's focus. Empty without a focus.
std::vector<TimelineStep> select_steps(const Run&, Timeline);
inline std::vector<TimelineStep> select_steps(const Run& run) {
  return select_steps(run, run.focus ? build_timeline(run) : Timeline{});
}

}  // namespace faultline::explain
