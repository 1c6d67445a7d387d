// memory.hpp: the mappings of files in the memory of a process. Anonymous memory needs no simulation.
#pragma once
#include "nodes/linux/kernel/process.hpp"

namespace faultline::nodes::os {

/// Gives the child of a fork the mappings of its parent. With CLONE_VM, they stay common to both.
void inherit_memory(Process& child, Process& parent, bool is_shared);
/// After execve, and at the end of the process.
void forget_memory(Process&);

}  // namespace faultline::nodes::os
