// node_program.hpp: which files can be Maelstrom nodes.
#pragma once
#include "nodes/node_on_machine.hpp"

namespace faultline::nodes {

/// Is the file a WebAssembly module, a Python script or a Linux executable?
inline bool is_node_program(const std::string& file) {
  return file.ends_with(".wasm") || file.ends_with(".py") || runs_on_machine(file);
}

}  // namespace faultline::nodes
