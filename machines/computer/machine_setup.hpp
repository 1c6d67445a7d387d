// machine_setup.hpp: what the key "machines" of a scenario means for one machine.
#pragma once
#include "kernel/machine.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

/// Throws std::runtime_error if the process is no machine.
const MachineGroup& group_of_process(const Scenario&, ProcessId);
ProcessId process_at_address(std::uint32_t address);

/// HOME, HOSTNAME and PATH of the machine with this name, each as "NAME=value".
std::vector<std::string> default_environment_of_machine(const std::string& name, const HostFacts&);

/// Sets the part of the setup that can change in a running machine (sim/engine/divergence.hpp).
void set_timed_settings(kernel::MachineSetup&, const MachineGroup&);

// These fill in the placeholders, and throw std::runtime_error if they cannot.
kernel::MachineSetup setup_of_machine(const Scenario&, ProcessId);
kernel::Command command_of_machine(const Scenario&, ProcessId, const MachineCommand&);

/// The stdin of the machine's first command.
std::string input_of_machine(const Scenario&, ProcessId);

/// The name for reports of the first word of a command: "redis-server" for "{env REDIS: /usr/bin/redis-server}". A word
/// whose placeholders cannot be filled stays as it is.
std::string name_of_machine_program(const std::string& written, const PlacedMachine&,
                                    std::span<const PlacedMachine> all);

}  // namespace faultline
