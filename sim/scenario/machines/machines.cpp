#include "sim/scenario/machines/machines.hpp"

#include <algorithm>
#include <filesystem>
#include "sim/scenario/machines/shell_path.hpp"

namespace faultline {

std::vector<PlacedMachine> placed_machines(const Scenario& scenario) {
  std::vector<PlacedMachine> all;
  for (const MachineGroup& group : scenario.machines) {
    for (std::uint32_t i = 0; i < group.count; ++i) {
      const auto id = static_cast<std::uint32_t>(all.size());
      const std::string name = group.is_numbered ? group.name + std::to_string(i) : group.name;
      all.push_back({ProcessId{id}, name, address_of_process(ProcessId{id}), i, &group, &scenario.host});
    }
  }
  return all;
}

std::set<std::string> machine_roles_of(const Scenario& scenario) {
  std::set<std::string> names;
  for (const MachineGroup& group : scenario.machines)
    for (const auto& [name, _] : group.roles) names.insert(name);
  return names;
}

bool has_mpi_job(const Scenario& scenario) {
  return std::ranges::any_of(scenario.machines, [](const MachineGroup& group) { return group.mpi.has_value(); });
}

std::vector<ProcessId> mpi_ranks_of(const Scenario& scenario) {
  std::vector<ProcessId> ranks;
  for (const PlacedMachine& machine : placed_machines(scenario))
    if (machine.group->mpi) ranks.push_back(machine.process);
  return ranks;
}

std::vector<MachineWorkload::Request> written_requests_of(const MachineWorkload& workload, std::uint32_t client,
                                                          Time end) {
  std::vector<MachineWorkload::Request> written;
  if (!workload.requests) return written;
  for (const MachineWorkload::Request& request : *workload.requests)
    if (request.client == client && request.at < end) written.push_back(request);
  std::ranges::stable_sort(written, {}, &MachineWorkload::Request::at);
  return written;
}

std::string dotted_address(std::uint32_t address) {
  std::string text = std::to_string(address >> 24);
  for (const int shift : {16, 8, 0}) text += "." + std::to_string(address >> shift & 0xff);
  return text;
}

Protocol protocol_of_machines(std::span<const PlacedMachine> all) {
  Protocol protocol;
  protocol.algorithm = algorithm_of_machines;
  ProtocolException clients;
  clients.algorithm = algorithm_of_client_machines;
  ProtocolException workloads;
  workloads.algorithm = algorithm_of_workload_machines;
  ProtocolException ranks;
  ranks.algorithm = algorithm_of_mpi_machines;
  for (const PlacedMachine& machine : all) {
    if (machine.group->workload) workloads.processes.push_back(machine.process);
    else if (machine.group->is_client) clients.processes.push_back(machine.process);
    else if (machine.group->mpi) ranks.processes.push_back(machine.process);
  }
  if (!all.empty() && ranks.processes.size() == all.size()) protocol.algorithm = ranks.algorithm;
  else if (!ranks.processes.empty()) protocol.except.push_back(std::move(ranks));
  if (!clients.processes.empty()) protocol.except.push_back(std::move(clients));
  if (!workloads.processes.empty()) protocol.except.push_back(std::move(workloads));
  return protocol;
}

std::string default_path_of_machines(const HostFacts& saved) {
  const auto is_there = [](const auto& file) {
    std::error_code error;
    return std::filesystem::exists(file.first, error);
  };
  if (!saved.snapshot.empty() || (!saved.path.empty() && std::ranges::all_of(saved.files, is_there))) return saved.path;
  return join_search_path(shell_search_path());
}

std::string path_from_here(std::string_view path, const MachineGroup& group) {
  if (path.starts_with('/')) return std::string(path);
  return (std::filesystem::path(group.here) / path).lexically_normal().string();
}

bool is_prepared_file(std::string_view path, const MachineGroup& group) {
  return std::ranges::any_of(
      group.files, [&](const auto& file) { return path == file.first || path.starts_with(file.first + "/"); });
}

std::string path_of_program(const std::string& written, const MachineGroup& group) {
  if (!written.contains('/')) return written;
  const std::string on_machine = (std::filesystem::path(folder_of_machines) / written).lexically_normal().string();
  return is_prepared_file(on_machine, group) ? on_machine : path_from_here(written, group);
}

}  // namespace faultline
