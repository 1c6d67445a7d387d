#include "tools/run/machine_programs.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "nodes/machines/machine_setup.hpp"
#include "nodes/machines/node_on_machine.hpp"
#include "sim/scenario/machine_text.hpp"
#include "sim/scenario/machines.hpp"
#include "tools/run/programs.hpp"

namespace faultline::tools {
namespace {

bool is_file_of_host(const std::string& path) {
  std::error_code none;
  return path.starts_with('/') && std::filesystem::is_regular_file(path, none);
}

/// Returns the name itself if it is a path, or if PATH has no such program.
std::string program_on_path(const nodes::Command& command) {
  constexpr std::string_view variable = "PATH=";
  const std::string& name = command.arguments.front();
  for (const std::string& entry : command.environment) {
    if (!entry.starts_with(variable) || name.find('/') != name.npos) continue;
    std::istringstream folders(entry.substr(variable.size()));
    for (std::string folder; std::getline(folders, folder, ':');)
      if (is_file_of_host(folder + "/" + name)) return folder + "/" + name;
  }
  return name;
}

void add_files_of_machine(const Scenario& scenario, const PlacedMachine& machine, std::set<std::string>& files) {
  const MachineGroup& group = *machine.group;
  for (const MachineCommand& written : all_commands_of(group)) {
    const nodes::Command command = command_of_machine(scenario, machine.process, written);
    files.insert(program_on_path(command));
    for (const std::string& word : command.arguments)
      if (!group.here.empty() && word.starts_with(group.here + "/")) files.insert(word);
  }
  for (const auto& file : setup_of_machine(scenario, machine.process).files) files.insert(file.from);
}

}  // namespace

bool has_real_programs(const Scenario& scenario) {
  return !scenario.machines.empty() || std::ranges::any_of(program_files(scenario), nodes::runs_on_machine);
}

std::vector<std::string> files_of_machine_programs(const Scenario& scenario) {
  if (scenario.machines.empty()) return {};
  std::set<std::string> files;
  try {
    for (const PlacedMachine& machine : placed_machines(scenario)) add_files_of_machine(scenario, machine, files);
  } catch (const std::runtime_error&) {  // a placeholder cannot be filled, which the run reports
    return {};
  }
  std::erase_if(files, std::not_fn(is_file_of_host));
  return {files.begin(), files.end()};
}

LeftoversOfMachines::~LeftoversOfMachines() {
  try {
    const nodes::Machine removes_them_at_its_start({.name = "machine", .address = first_address_of_machines});
  } catch (const std::runtime_error&) {  // NOLINT(bugprone-empty-catch): if no machine can exist, none has left files
  }
}

}  // namespace faultline::tools
