#include "check/judge/marks_of_machines.hpp"

#include <algorithm>
#include <stdexcept>

#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

std::string program_in_command(const MachineCommand& command, const PlacedMachine& machine,
                               std::span<const PlacedMachine> all) {
  try {
    const std::string path = fill_placeholders(command.front(), machine, all);
    return path.substr(path.rfind('/') + 1);
  } catch (const std::runtime_error&) {
    return command.front();  // its variable is not set
  }
}

/// Such as "etcd or etcdctl".
std::string programs_in_words(const PlacedMachine& machine, std::span<const PlacedMachine> all) {
  std::vector<std::string> programs;
  std::string text;
  const auto add = [&](const std::vector<MachineCommand>& commands) {
    for (const MachineCommand& command : commands) {
      const std::string program = program_in_command(command, machine, all);
      if (std::ranges::contains(programs, program)) continue;
      text += (programs.empty() ? "" : " or ") + program;
      programs.push_back(program);
    }
  };
  add(machine.group->commands);
  for (const MachineUpgrade& upgrade : machine.group->upgrades) add(upgrade.commands);
  add(machine.group->setup);
  add(machine.group->final_commands);
  return text;
}

}  // namespace

void name_machines_of_marks(const Scenario& scenario, std::vector<Finding>& findings) {
  for (Finding& f : findings) {
    if (!f.violation || !is_check_of_marks(f.check)) continue;
    Violation& violation = *f.violation;
    const std::vector<PlacedMachine> all = placed_machines(scenario);
    const std::vector<ProcessId> blamed = violation.processes();
    const auto machine = std::ranges::find_first_of(all, blamed, {}, &PlacedMachine::process);
    if (machine == all.end()) continue;
    violation.text = "{} on {} (in {}) at {}";
    violation.values = {violation.values.front(), machine->name, programs_in_words(*machine, all),
                        violation.values.back()};
    if (f.remarks) f.set_violation(violation);
  }
}

}  // namespace faultline
