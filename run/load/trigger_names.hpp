// trigger_names.hpp: finds the types and roles in the triggers of a plan that this program does not know.
#pragma once
#include <set>
#include <span>

#include "sim/fault/fault.hpp"
#include "sim/process/deployment.hpp"
#include "sim/scenario/file/check_triggers.hpp"

namespace faultline {

/// Also finds the messages and timers that no module of the deployment has, if it has a main stack.
/// `machine_roles` are those that the scenario's machines declare.
std::vector<TriggerProblem> find_unknown_trigger_names(std::span<const Fault> plan, const Deployment&,
                                                       const std::set<std::string>& machine_roles);

/// An error message if the target names a role that does not exist.
std::optional<std::string> why_unknown_role(const Target&, const std::set<std::string>& machine_roles);

}  // namespace faultline
