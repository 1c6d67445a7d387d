// This file is linked into faultline_sim, because a program may read and write scenarios without knowing any algorithm.
#include "sim/scenario/machines.hpp"
#include "sim/scenario/maelstrom_workload.hpp"

namespace faultline {
namespace {

constexpr MaelstromWorkload maelstrom_workloads[] = {
    {"echo", "MaelstromEcho"},
    {"unique-ids", "MaelstromUniqueIds", true},
    {"broadcast", "MaelstromBroadcast"},
    {"g-set", "MaelstromGSet"},
    {"g-counter", "MaelstromGCounter", true},
    {"pn-counter", "MaelstromPnCounter", true},
    {"lin-kv", "MaelstromLinKv", true},
    {"kafka", "MaelstromKafka", true, {"Send", "Poll", "Commit", "Resume"}},
    {"txn-rw-register", "MaelstromTxnRwRegister", true},
    {"txn-list-append", "MaelstromTxnListAppend", true}};

}  // namespace

constinit const std::span<const MaelstromWorkload> all_maelstrom_workloads = maelstrom_workloads;
constinit const std::string_view algorithm_of_services = "MaelstromServices";
constinit const std::string_view algorithm_of_machines = "LinuxMachine";
constinit const std::string_view algorithm_of_client_machines = "LinuxClient";
constinit const std::string_view algorithm_of_workload_machines = "WorkloadClient";
constinit const std::string_view algorithm_of_mpi_machines = "MpiRank";

std::string program_parameter(std::string_view algorithm) { return std::string(algorithm) + ".program"; }

}  // namespace faultline
