// known_targets.hpp: the built-in target, and the targets that a module registers.
#pragma once
#include "faults/target.hpp"

namespace faultline {

/// C++ actors, and Maelstrom nodes in WebAssembly or Python.
const TargetDescription& actor_target();

/// The kinds of system whose programs are Linux binaries.
struct LinuxTargets {
  TargetDescription native_nodes;  ///< Maelstrom nodes
  TargetDescription machines;
  TargetDescription mpi_job;
};

/// The descriptions must live until the program ends. Static initializers may call it.
void know_linux_targets(const LinuxTargets&);
/// Throws std::logic_error if none are registered.
const LinuxTargets& linux_targets();

}  // namespace faultline
