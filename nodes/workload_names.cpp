// The workloads of Maelstrom that scenario files can name, and the algorithms of this folder that run them.
//
// This file is linked into faultline_sim, because a program may read and write scenarios without knowing any algorithm.
#include "sim/scenario/maelstrom.hpp"

namespace faultline {
namespace {
constexpr MaelstromWorkload named_workloads[] = {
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

constinit const std::span<const MaelstromWorkload> maelstrom_workloads = named_workloads;
constinit const std::string_view maelstrom_services = "MaelstromServices";

std::string program_parameter(std::string_view algorithm) { return std::string(algorithm) + ".program"; }

}  // namespace faultline
