// workload_servers.hpp: the machines that the key "to" of a workload names.
#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "sim/scenario/machines/machines.hpp"

namespace faultline {

struct WorkloadServer {
  std::string name{};  ///< of its machine
  std::uint32_t address = 0;
  std::uint16_t port = 0;
};

/// Does a target, such as "db:6379" or "db2:6379", name the machine with this index in the group?
bool target_names_machine(const std::string& target, const MachineGroup&, std::uint32_t index);

/// In the order of "to". A wrong target names no machine.
std::vector<WorkloadServer> servers_of_workload(const MachineWorkload&, std::span<const PlacedMachine> all);

}  // namespace faultline
