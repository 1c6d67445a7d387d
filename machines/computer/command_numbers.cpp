#include "machines/computer/command_numbers.hpp"

namespace faultline {
namespace {

CommandNumbers numbers_from(std::size_t begin, const std::vector<MachineCommand>& commands) {
  return {static_cast<std::uint32_t>(begin), static_cast<std::uint32_t>(begin + commands.size())};
}

}  // namespace

CommandNumbers numbers_of_version(const MachineGroup& group, std::size_t upgrades) {
  CommandNumbers numbers = numbers_from(group.setup.size(), group.commands);
  for (std::size_t i = 0; i < upgrades; ++i) numbers = numbers_from(numbers.end, group.upgrades.at(i).commands);
  return numbers;
}

CommandNumbers numbers_of_final_commands(const MachineGroup& group) {
  return numbers_from(numbers_of_version(group, group.upgrades.size()).end, group.final_commands);
}

CommandRole role_of_command(const MachineGroup& group, std::uint32_t number) {
  if (number < group.setup.size()) return CommandRole::Setup;
  return number < numbers_of_final_commands(group).begin ? CommandRole::Main : CommandRole::Final;
}

}  // namespace faultline
