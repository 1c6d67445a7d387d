// node_machines.hpp: gives each Maelstrom node that is a Linux binary a machine of its own.
#pragma once
#include "nodes/node_host.hpp"

namespace faultline::nodes {

extern const NodeMachines simulated_node_machines;

}  // namespace faultline::nodes
