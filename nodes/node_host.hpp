// node_host.hpp: what a Maelstrom node needs from the module `machines` if it is a Linux binary.
#pragma once
#include "nodes/node_on_machine.hpp"

namespace faultline::nodes {

/// Implements the functions of node_on_machine.hpp that have the same names.
struct NodeMachines {
  Reaction (*start)(Context&, const std::string& file, std::vector<std::string> arguments);
  Reaction (*give)(Context&, std::string_view input);
  Reaction (*wake)(Context&, Time timer);
};

/// The object must live as long as the program.
void know_node_machines(const NodeMachines&);

}  // namespace faultline::nodes
