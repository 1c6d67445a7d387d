// trigger_names.hpp: finds the types and roles in the triggers of a plan that this program does not know.
#pragma once
#include <span>

#include "sim/scenario/check_triggers.hpp"

namespace faultline::tools {

std::vector<TriggerProblem> find_unknown_trigger_names(std::span<const Fault> plan);

}  // namespace faultline::tools
