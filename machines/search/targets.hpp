// targets.hpp: lets faults/ fuzz and shrink Maelstrom nodes that are Linux binaries, machines and MPI jobs.
#pragma once

namespace faultline {

/// Registers their descriptions (faults/target.hpp). It may be called repeatedly, and from static initializers.
void know_machine_targets();

}  // namespace faultline
