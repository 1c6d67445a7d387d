#include "nodes/catalog.hpp"

#include "check/check.hpp"
#include "nodes/ports.hpp"
#include "sim/process/algorithm_info.hpp"

namespace faultline {

template <class Port> struct MachineOfPort;
template <class Workload> struct MaelstromNode;
template <class Words> struct SetWorkload;
template <class Port> struct CounterWorkload;
template <bool has_lists> struct TransactionWorkload;
struct BroadcastWords;
struct EchoWorkload;
struct ForeignLog;
struct GSetWords;
struct KafkaWorkload;
struct LinKvWorkload;
struct LinuxClients;
struct LinuxServers;
struct MaelstromServices;
struct UniqueIdsWorkload;
void know_node_checkers(std::string_view algorithm);
void know_isolation_checker();
void know_machine_checkers();
void know_message_logs_checker();

template <class... Workload> static void know_workloads() {
  know<MaelstromNode<Workload>...>();
  (know_node_checkers(algorithm<MaelstromNode<Workload>>().name), ...);
}

void know_nodes() {
  know<MaelstromServices, ForeignLog>();
  know_node_checkers(algorithm<ForeignLog>().name);
  know<MachineOfPort<LinuxServers>, MachineOfPort<LinuxClients>>();
  know_machine_checkers();
  know_isolation_checker();
  know_message_logs_checker();
  know_workloads<EchoWorkload, UniqueIdsWorkload, SetWorkload<BroadcastWords>, SetWorkload<GSetWords>,
                 CounterWorkload<GrowingCounter>, CounterWorkload<SignedCounter>, LinKvWorkload, KafkaWorkload,
                 TransactionWorkload<false>, TransactionWorkload<true>>();
}

}  // namespace faultline
