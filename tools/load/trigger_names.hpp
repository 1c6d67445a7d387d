// trigger_names.hpp: finds the types and roles in the triggers of a plan that this program does not know.
#pragma once
#include <span>

#include "sim/process/deployment.hpp"
#include "sim/scenario/check_triggers.hpp"

namespace faultline::tools {

/// Also finds the messages and timers that no module of the deployment has, if it has a main stack.
std::vector<TriggerProblem> find_unknown_trigger_names(std::span<const Fault> plan, const Deployment&);

}  // namespace faultline::tools
