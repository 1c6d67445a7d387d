#include "nodes/machines/machine_setup.hpp"

#include <filesystem>

#include "nodes/linux/syscalls.hpp"
#include "nodes/machines/visible_paths.hpp"
#include "sim/scenario/machine_text.hpp"
#include "sim/scenario/machines.hpp"

namespace faultline {
namespace {

std::map<std::string, std::string> default_variables_of_machine(const std::string& name, const HostFacts& host) {
  return {{"HOME", std::string(folder_of_machines)}, {"HOSTNAME", name}, {"PATH", default_path_of_machines(host)}};
}

std::vector<std::string> assignments_of_variables(const std::map<std::string, std::string>& variables) {
  std::vector<std::string> assignments;
  assignments.reserve(variables.size());
  for (const auto& [name, value] : variables) assignments.emplace_back(name + "=").append(value);
  return assignments;
}

std::map<std::string, std::string> environment_of(const PlacedMachine& machine, std::span<const PlacedMachine> all,
                                                  const HostFacts& host) {
  std::map<std::string, std::string> variables = default_variables_of_machine(machine.name, host);
  variables["ANTITHESIS_SDK_LOCAL_OUTPUT"] = nodes::path_of_sdk_output;
  variables["ANTITHESIS_OUTPUT_DIR"] = nodes::sdk_output_directory;
  for (const auto& [name, value] : machine.group->environment) variables[name] = fill_placeholders(value, machine, all);
  return variables;
}

std::vector<std::string> arguments_of(const MachineCommand& written, const PlacedMachine& machine,
                                      std::span<const PlacedMachine> all) {
  std::vector<std::string> arguments;
  for (const std::string& word : written) arguments.push_back(fill_placeholders(word, machine, all));
  arguments.front() = path_of_program(arguments.front(), *machine.group);
  return arguments;
}

}  // namespace

const MachineGroup& group_of_process(const Scenario& scenario, ProcessId p) {
  std::uint32_t end = 0;
  for (const MachineGroup& group : scenario.machines) {
    end += group.count;
    if (index(p) < end) return group;
  }
  throw std::runtime_error("this algorithm runs the key \"machines\" of a scenario, and there is none");
}

ProcessId process_at_address(std::uint32_t address) { return ProcessId{address - first_address_of_machines}; }

std::vector<std::string> default_environment_of_machine(const std::string& name, const HostFacts& host) {
  return assignments_of_variables(default_variables_of_machine(name, host));
}

nodes::MachineSetup setup_of_machine(const Scenario& scenario, ProcessId p) {
  const MachineGroup& group = group_of_process(scenario, p);
  const std::vector<PlacedMachine> all = placed_machines(scenario);
  const PlacedMachine& machine = all.at(index(p));
  nodes::MachineSetup setup{.name = machine.name, .address = machine.address, .cpus = group.cpus};
  for (const PlacedMachine& other : all) setup.hosts.push_back({other.name, other.address});
  for (const auto& [path, file] : group.files) {
    if (file.from.empty()) setup.files.push_back({path, {}, fill_placeholders(file.text, machine, all)});
    else setup.files.push_back({path, path_from_here(fill_placeholders(file.from, machine, all), group)});
  }
  setup.stalls_one_in = group.stalls.one_in;
  setup.longest_stall = group.stalls.longest;
  setup.stalls_from = group.stalls.from;
  setup.stalls_to = group.stalls.to;
  setup.stops_at_events = true;
  for (const std::string& name : group.accepted_syscalls)
    if (std::ranges::count(nodes::all_syscalls(), name, &nodes::Syscall::name) == 0)
      throw std::runtime_error(R"("accept_unsupported" names ")" + name +
                               "\", which is no syscall; `faultline describe --page syscalls` lists them");
  setup.accepted_syscalls = group.accepted_syscalls;
  setup.preemption_points = group.preemption_points;
  std::vector<std::vector<std::string>> commands;
  for (const MachineCommand& written : all_commands_of(group)) commands.push_back(arguments_of(written, machine, all));
  setup.visible = visible_host_paths(group.here, commands, environment_of(machine, all, scenario.host));
  return setup;
}

nodes::Command command_of_machine(const Scenario& scenario, ProcessId p, const MachineCommand& written) {
  const std::vector<PlacedMachine> all = placed_machines(scenario);
  const PlacedMachine& machine = all.at(index(p));
  nodes::Command command;
  command.arguments = arguments_of(written, machine, all);
  command.environment = assignments_of_variables(environment_of(machine, all, scenario.host));
  return command;
}

std::string name_of_machine_program(const std::string& written, const PlacedMachine& machine,
                                    std::span<const PlacedMachine> all) {
  try {
    return std::filesystem::path(fill_placeholders(written, machine, all)).filename();
  } catch (const std::runtime_error&) {  // the start of the command reports it
    return written;
  }
}

}  // namespace faultline
