#include "machines/computer/machine_setup.hpp"

#include <filesystem>

#include "kernel/syscalls.hpp"
#include "machines/computer/boot_variations.hpp"
#include "machines/computer/visible_paths.hpp"
#include "machines/mpi/rank_setup.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/machines/project_paths.hpp"
#include "sim/scenario/machines/shell_path.hpp"

namespace faultline {
namespace {

std::map<std::string, std::string> default_variables_of_machine(const std::string& name) {
  return {{"HOME", std::string(folder_of_machines)},
          {"HOSTNAME", name},
          {"PATH", std::string(kernel::default_search_path)}};
}

std::vector<std::string> assignments_of_variables(const std::map<std::string, std::string>& variables) {
  std::vector<std::string> assignments;
  assignments.reserve(variables.size());
  for (const auto& [name, value] : variables) assignments.emplace_back(name + "=").append(value);
  return assignments;
}

/// Tells the test runners that we know to write a JUnit report, and which test to run.
void add_variables_of_suite(std::map<std::string, std::string>& variables, const TestSuite& suite,
                            std::span<const PlacedMachine> all) {
  variables["PYTEST_ADDOPTS"].insert(0, "--junitxml=" + std::string(folder_of_machines) + "/junit.xml ");
  variables["GOFLAGS"].insert(0, "-count=1 ");  // or else Go repeats its first result
  for (const PlacedMachine& server : all)
    if (is_under_test(*server.group) && !server.group->ports.empty())
      variables.emplace("FAULTLINE_URL",
                        "http://localhost:" + std::to_string(split_ports(server.group->ports[0])->first));
  if (suite.only.empty()) return;
  std::string function = suite.only.substr(0, suite.only.find_first_of("[ "));  // without its parameters
  function.erase(0, function.rfind('.') + 1);                                   // and without its class
  function.resize(std::min(function.find('/'), function.size()));
  variables["FAULTLINE_TEST"] = suite.only;
  variables["PYTEST_ADDOPTS"] += " -k " + function;
  variables["GOFLAGS"] += " -run=^" + function + "$";
}

std::map<std::string, std::string> environment_of(const PlacedMachine& machine, std::span<const PlacedMachine> all) {
  std::map<std::string, std::string> variables = default_variables_of_machine(machine.name);
  if (!machine.group->root.empty()) variables["PATH"] = search_path_in_root;
  variables["ANTITHESIS_SDK_LOCAL_OUTPUT"] = kernel::path_of_sdk_output;
  variables["ANTITHESIS_OUTPUT_DIR"] = kernel::sdk_output_directory;
  for (const auto& [name, value] : machine.group->environment)
    variables[name] = fill_placeholders_on_machine(value, machine, all);
  for (const std::string& used : machine.group->used_alternatives)
    for (const auto& [name, value] : machine.group->alternatives.at(used).environment)
      variables[name] = fill_placeholders_on_machine(value, machine, all);
  if (machine.group->suite) add_variables_of_suite(variables, *machine.group->suite, all);
  if (machine.group->mpi) add_variables_of_rank(variables, machine, all);
  return variables;
}

std::vector<std::string> arguments_of(const MachineCommand& written, const PlacedMachine& machine,
                                      std::span<const PlacedMachine> all) {
  std::vector<std::string> arguments;
  for (const std::string& word : written) arguments.push_back(fill_placeholders_on_machine(word, machine, all));
  MachineGroup group{.files = machine.group->files, .here = std::string(here_on_machines)};
  if (leaves_fixed_ancestors(arguments.front())) group.here = machine.group->here;
  arguments.front() = path_of_program(arguments.front(), group);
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

ProcessId process_at_address(std::uint32_t address) {
  return ProcessId{(address - first_address_of_machines) % address_step_of_move};
}

std::vector<std::string> default_environment_of_machine(const std::string& name, const HostFacts&) {
  return assignments_of_variables(default_variables_of_machine(name));
}

void set_timed_settings(kernel::MachineSetup& setup, const MachineGroup& group) {
  setup.stalls_one_in = group.stalls.one_in;
  setup.longest_stall = group.stalls.longest;
  setup.stalls_from = group.stalls.from;
  setup.stalls_to = group.stalls.to;
  setup.preemption_steps = group.stalls.preempts ? group.stalls.steps : 0;
  setup.preempts_processes = group.stalls.between_processes;
}

kernel::MachineSetup setup_of_machine(const Scenario& scenario, ProcessId p) {
  const MachineGroup& group = group_of_process(scenario, p);
  const std::vector<PlacedMachine> all = placed_machines(scenario);
  const PlacedMachine& machine = all.at(index(p));
  kernel::MachineSetup setup{.name = machine.name, .address = machine.address, .cpus = group.cpus};
  for (const PlacedMachine& other : all) setup.hosts.push_back({other.name, other.address});
  for (const PlacedMachine& server : all)
    for (const std::string& pair : group.is_client ? server.group->ports : std::vector<std::string>())
      if (const auto [local, port] = split_ports(pair).value(); server.process != p)
        setup.forwards.insert({local, {server.address, port}});
  const HostView host = host_view_of(scenario.host);
  const auto on_host = [&](const std::string& written) {
    return host.view_path(path_from_here(fill_placeholders(written, machine, all), group));
  };
  setup.snapshot = host.snapshot();
  setup.here = host.view_path(group.here);
  for (const auto& [path, file] : group.files) {
    if (file.from.empty()) setup.files.push_back({path, {}, fill_placeholders_on_machine(file.text, machine, all)});
    else setup.files.push_back({path, on_host(file.from)});
  }
  if (!group.directory.empty())
    setup.files.push_back({fill_placeholders_on_machine(group.directory, machine, all) + "/"});
  if (group.user) {
    setup.uid = group.user->uid;
    setup.gid = group.user->gid;
  }
  if (group.mpi) add_libmpi(setup);
  set_timed_settings(setup, group);
  setup.stops_at_events = true;
  setup.counts_for_coverage = is_under_test(group);
  setup.disk_model = scenario.disk_model;
  apply_boot_variations(setup, scenario, p);
  for (const std::string& name : group.accepted_syscalls)
    if (!std::ranges::contains(kernel::all_syscalls(), name, &kernel::Syscall::name))
      throw std::runtime_error(R"("accept_unsupported" names ")" + name +
                               "\", which is no syscall; `faultline describe --page syscalls` lists them");
  setup.accepted_syscalls = group.accepted_syscalls;
  setup.preemption_points = group.preemption_points;
  setup.tmpfs = group.tmpfs;
  if (scenario.date) setup.boot_time = std::chrono::days(*scenario.date) + std::chrono::hours(12);
  std::vector<std::vector<std::string>> commands;
  for (const MachineCommand& written : all_commands_of(group)) commands.push_back(arguments_of(written, machine, all));
  if (group.health) commands.push_back(arguments_of(group.health->command, machine, all));
  for (const auto& [_, action] : group.actions) commands.push_back(arguments_of(action.command, machine, all));
  if (group.root.empty()) add_host_paths(setup, scenario.host, commands, environment_of(machine, all));
  else setup.root = on_host(group.root);
  return setup;
}

kernel::Command command_of_machine(const Scenario& scenario, ProcessId p, const MachineCommand& written) {
  const std::vector<PlacedMachine> all = placed_machines(scenario);
  const PlacedMachine& machine = all.at(index(p));
  kernel::Command command;
  command.arguments = arguments_of(written, machine, all);
  if (machine.group->mpi) command.folder = here_on_machines;  // as under mpirun
  if (!machine.group->directory.empty())
    command.folder = fill_placeholders_on_machine(machine.group->directory, machine, all);
  command.environment = assignments_of_variables(environment_of(machine, all));
  return command;
}

std::string input_of_machine(const Scenario& scenario, ProcessId p) {
  const MachineGroup& group = group_of_process(scenario, p);
  return group.mpi && p != mpi_ranks_of(scenario).front() ? "" : group.input;  // as under mpirun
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
