// deploy.hpp: from the protocol of a scenario to the stack of each process.
#pragma once
#include "sim/fault/target.hpp"
#include "sim/process/deployment.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// The stack of each process. Every name that means nothing is a problem, with its place below "/protocol/". The
/// deployment then has the stacks that were probably meant, or no main stack if that is unclear.
Deployment deploy(const Scenario&, std::vector<ChoiceProblem>& problems);
/// The same for a scenario that is known to be right. Throws std::invalid_argument with the first problem.
Deployment deploy(const Scenario&);

/// The processes that a target names, itself or by a group. Nothing if only the run can tell who they are.
std::optional<std::vector<ProcessId>> named_processes(const Scenario&, const Target&);
/// The process that runs the services of Maelstrom, or `nobody`. Needs no algorithm to be known.
ProcessId process_of_services(const Scenario&);

}  // namespace faultline
