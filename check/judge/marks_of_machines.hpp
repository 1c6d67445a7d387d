// marks_of_machines.hpp: says on which machine a mark was broken.
#pragma once
#include <vector>

#include "check/judge/mark_findings.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Turns "is false in process 2" into "is false on db2 (in etcd)". A mark does not say which command has written it, so
/// the sentence has each program of the machine. Does nothing if the scenario has no machines.
void name_machines_of_marks(const Scenario&, std::vector<Finding>&);

}  // namespace faultline
