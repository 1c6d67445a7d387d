// machine_story.hpp: what happens in a failing run of real programs, in sentences.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "faults/trial.hpp"

namespace faultline::tools {

/// Tells the run up to the failure, in numbered lines. For machines these are the faults and the last lines of each
/// log. The run is made in a worker. If `goes_on` returns false, it is given up, and the story has only the violation.
std::vector<std::string> story_of_real_programs(const Scenario&, const Failure&, const std::function<bool()>& goes_on);

}  // namespace faultline::tools
