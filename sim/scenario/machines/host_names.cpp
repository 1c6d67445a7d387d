#include "sim/scenario/machines/host_names.hpp"

#include <algorithm>

#include "sim/fault/fault.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

HostNames all_host_names(const Scenario& scenario) {
  HostNames names;
  const auto add = [&](const std::string& name, ProcessId machine) {
    if (!std::ranges::contains(names[name], machine)) names[name].push_back(machine);
  };
  for (const PlacedMachine& machine : placed_machines(scenario)) {
    add(machine.name, machine.process);
    for (const std::string& alias : machine.group->aliases) add(alias, machine.process);
  }
  return names;
}

bool has_move(const Scenario& scenario) {
  return std::ranges::any_of(scenario.faults, [](const Fault& f) { return std::holds_alternative<MoveFault>(f.what); });
}

HostNames dns_host_names(const Scenario& scenario) {
  std::vector<std::string> wanted;
  for (const MachineGroup& group : scenario.machines) std::ranges::copy(group.aliases, std::back_inserter(wanted));
  for (const Fault& fault : scenario.faults)
    if (const auto* dns = std::get_if<DnsFault>(&fault.what)) wanted.push_back(dns->host);
  if (has_move(scenario)) return all_host_names(scenario);
  if (wanted.empty()) return {};
  HostNames names = all_host_names(scenario);
  std::erase_if(names, [&](const auto& name) { return !std::ranges::contains(wanted, name.first); });
  return names;
}

}  // namespace faultline
