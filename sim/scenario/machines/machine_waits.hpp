// machine_waits.hpp: for which groups of machines a group waits before its first start.
#pragma once
#include "sim/scenario/machine_group.hpp"

namespace faultline {

/// Must `other` be ready before `group` starts? Without "after", a workload waits for the groups in "to", and another
/// client for all servers that have "ready".
bool group_awaits(const MachineGroup& group, const MachineGroup& other);

}  // namespace faultline
