#include "sim/scenario/machines/workload_servers.hpp"

#include "sim/scenario/machines/machine_text.hpp"

namespace faultline {

bool target_names_machine(const std::string& target, const MachineGroup& group, std::uint32_t index) {
  const auto server = split_name_and_port(target);
  if (!server) return false;
  return server->name == group.name || (group.is_numbered && server->name == group.name + std::to_string(index));
}

std::vector<WorkloadServer> servers_of_workload(const MachineWorkload& workload, std::span<const PlacedMachine> all) {
  std::vector<WorkloadServer> servers;
  for (const std::string& target : workload.to)
    for (const PlacedMachine& machine : all)
      if (target_names_machine(target, *machine.group, machine.index))
        servers.push_back({machine.name, machine.address, split_name_and_port(target).value().port});
  return servers;
}

}  // namespace faultline
