// workload_plan.hpp: what a scenario says about one client of a workload. A reseed or an amendment replaces it.
#pragma once
#include <vector>

#include "machines/workloads/wire_format.hpp"
#include "sim/core/random.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/machines/workload_servers.hpp"

namespace faultline::workloads {

struct WorkloadPlan {
  /// The process must be a machine of a group with a workload. The plan points into the scenario.
  WorkloadPlan(const Scenario&, ProcessId);
  /// The same with the seed that is in force at `now`.
  WorkloadPlan(const Scenario&, ProcessId, Time now);

  /// `host` is the name or the address of another machine.
  std::optional<WorkloadServer> find_server(std::string_view host, std::uint16_t port) const;

  std::vector<PlacedMachine> machines;
  PlacedMachine self;
  const MachineWorkload& workload;
  std::shared_ptr<const WireFormat> wire;  ///< null if the client runs an adapter
  std::uint32_t number = 0;                ///< among the clients of all workloads
  Key key;                                 ///< of its random numbers
  std::vector<WorkloadServer> servers;
  std::vector<std::pair<std::string, std::uint32_t>> mix;  ///< functions with their weights, none of which is 0
  std::vector<MachineWorkload::Request> written;           ///< of this client, by time, without those after the run
  std::vector<WireOperation> final_reads;                  ///< for each server; never empty
  Time finale, final_reads_from, end;
};

/// Such as "k0".
std::string name_of_key(std::uint64_t index);

}  // namespace faultline::workloads
