#include "machines/host/machine_programs.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "machines/computer/machine_setup.hpp"
#include "nodes/node_on_machine.hpp"
#include "run/nodes/programs.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/machines/project_paths.hpp"
#include "sim/scenario/machines/shell_path.hpp"

namespace faultline {
namespace {

bool is_file_of_host(const std::string& path) {
  std::error_code none;
  return path.starts_with('/') && std::filesystem::is_regular_file(path, none);
}

/// Returns the host file behind a machine's path. Prepared files do not count.
std::string host_file_behind(const std::string& path, const kernel::MachineSetup& setup) {
  const std::string on_host = host_path_of(path, setup.here);
  const HostView view(on_host == path && setup.root != "/" ? setup.snapshot + setup.root : setup.snapshot);
  return view.snapshot().empty() ? on_host : view.real_path(view.resolve(on_host));
}

std::string program_of_command(const kernel::Command& command, const kernel::MachineSetup& setup) {
  constexpr std::string_view variable = "PATH=";
  const std::string& name = command.arguments.front();
  if (name.find('/') != name.npos) return host_file_behind(name, setup);
  std::vector<std::string> directories = setup.search_path;
  for (const std::string& entry : command.environment)
    if (entry.starts_with(variable))
      std::ranges::copy(split_search_path(entry.substr(variable.size())), std::back_inserter(directories));
  for (const std::filesystem::path directory : directories)
    if (std::string file = host_file_behind(directory / name, setup); is_file_of_host(file)) return file;
  return {};
}

void add_files_of_machine(const Scenario& scenario, const PlacedMachine& machine, std::set<std::string>& files) {
  const kernel::MachineSetup setup = setup_of_machine(scenario, machine.process);
  for (const MachineCommand& written : all_commands_of(*machine.group)) {
    const kernel::Command command = command_of_machine(scenario, machine.process, written);
    files.insert(program_of_command(command, setup));
    for (const std::string& word : command.arguments)
      if (!setup.here.empty() && is_at_or_below(host_path_of(word, setup.here), setup.here))
        files.insert(host_file_behind(word, setup));
  }
  for (const auto& file : setup.files) files.insert(setup.snapshot + file.from);
}

}  // namespace

bool has_real_programs(const Scenario& scenario) {
  return !scenario.machines.empty() || std::ranges::any_of(program_files(scenario), nodes::runs_on_machine);
}

std::string project_directory_of(const Scenario& scenario) {
  if (!scenario.machines.empty()) return scenario.machines.front().here;
  const std::vector<std::string> programs = program_files(scenario);
  const auto native = std::ranges::find_if(programs, nodes::runs_on_machine);
  return native == programs.end() ? "" : folder_named_in(*native, ".");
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
  orphans_.reset();
  try {
    const kernel::Machine removes_them_at_its_start({.name = "machine", .address = first_address_of_machines});
  } catch (const std::runtime_error&) {  // NOLINT(bugprone-empty-catch): if no machine can exist, none has left files
  }
}

}  // namespace faultline
