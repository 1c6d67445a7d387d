// selection.hpp: chooses the few entries of a timeline that a reader needs.
#pragma once
#include "tools/explain/timeline.hpp"

namespace faultline::tools::explain {

/// One numbered step. It has several entries if there is no room for a step per fault.
using TimelineStep = std::vector<Entry>;

/// At most 13 steps before the run's focus, so 15 with the violation and the decisive step. Empty without a focus.
std::vector<TimelineStep> select_steps(const Run&);

}  // namespace faultline::tools::explain
