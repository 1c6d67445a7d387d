// machine_setup.hpp: what the key "machines" of a scenario means for one machine.
#pragma once
#include "nodes/linux/machine.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Throws std::runtime_error if the process is no machine.
const MachineGroup& group_of_process(const Scenario&, ProcessId);
ProcessId process_at_address(std::uint32_t address);

/// HOME, HOSTNAME and PATH of the machine with this name, each as "NAME=value".
std::vector<std::string> default_environment_of_machine(const std::string& name);

// These fill in the placeholders, and throw std::runtime_error if they cannot.
nodes::MachineSetup setup_of_machine(const Scenario&, ProcessId);
nodes::Command command_of_machine(const Scenario&, ProcessId, const MachineCommand&);

}  // namespace faultline
