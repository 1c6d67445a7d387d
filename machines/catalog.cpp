#include "machines/catalog.hpp"

#include "check/built_in_checkers.hpp"
#include "machines/runtime/node_machines.hpp"
#include "nodes/catalog.hpp"
#include "sim/process/algorithm_info.hpp"

namespace faultline {

template <class Port> struct MachineOfPort;
struct LinuxClients;
struct LinuxServers;
struct MpiRank;
struct WorkloadClient;
void know_machine_checkers();
void know_mpi_checker();

void know_machines() {
  know_built_in_checkers([] {
    know<MachineOfPort<LinuxServers>, MachineOfPort<LinuxClients>, WorkloadClient, MpiRank>();
    know_machine_checkers();
    know_mpi_checker();
  });
  nodes::know_node_machines(nodes::simulated_node_machines);
}

void know_nodes() {
  know_maelstrom_nodes();
  know_machines();
}

}  // namespace faultline
