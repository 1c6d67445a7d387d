// command_numbers.hpp: the numbers of the commands of a machine. They are the positions in all_commands_of() its group.
#pragma once
#include "sim/scenario/machine_group.hpp"

namespace faultline {

enum class CommandRole : std::uint8_t { Setup, Main, Final };

/// From `begin` up to before `end`.
struct CommandNumbers {
  std::uint32_t begin = 0, end = 0;
};

/// The commands that run after so many upgrades.
CommandNumbers numbers_of_version(const MachineGroup&, std::size_t upgrades);
CommandNumbers numbers_of_final_commands(const MachineGroup&);
CommandRole role_of_command(const MachineGroup&, std::uint32_t number);

}  // namespace faultline
