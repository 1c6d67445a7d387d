#include "nodes/catalog.hpp"

#include "check/built_in_checkers.hpp"
#include "check/check.hpp"
#include "nodes/ports.hpp"
#include "sim/process/algorithm_info.hpp"

namespace faultline {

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
struct MaelstromServices;
struct UniqueIdsWorkload;
void know_node_checkers(std::string_view algorithm);
void know_isolation_checker();
void know_message_logs_checker();

/// The remote client has the code of its node, which looks at `client_of`. So it costs no time to compile.
template <class Workload> static void know_client_of_node() {
  const Algorithm& node = algorithm<MaelstromNode<Workload>>();
  if (node.port->usage != Usage::Sequential) return;
  static const std::string name = std::string(node.name) + "Client";
  static const Algorithm client = [&] {
    Algorithm copy = node;
    copy.name = name;
    copy.id = node.id ^ id_of("Client");
    copy.client_of = node.name;
    copy.properties = {};  // the checker of the node judges its reports
    copy.about.summary = "Sends the requests of a Maelstrom workload to one node.";
    return copy;
  }();
  catalog().add(client);
}

template <class... Workload> static void know_workloads() {
  know<MaelstromNode<Workload>...>();
  (know_client_of_node<Workload>(), ...);
  (know_node_checkers(algorithm<MaelstromNode<Workload>>().name), ...);
}

static void know_built_in_nodes() {
  know<MaelstromServices, ForeignLog>();
  know_node_checkers(algorithm<ForeignLog>().name);
  know_isolation_checker();
  know_message_logs_checker();
  know_workloads<EchoWorkload, UniqueIdsWorkload, SetWorkload<BroadcastWords>, SetWorkload<GSetWords>,
                 CounterWorkload<GrowingCounter>, CounterWorkload<SignedCounter>, LinKvWorkload, KafkaWorkload,
                 TransactionWorkload<false>, TransactionWorkload<true>>();
}

void know_maelstrom_nodes() { know_built_in_checkers(know_built_in_nodes); }

}  // namespace faultline
