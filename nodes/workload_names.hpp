// workload_names.hpp: the workloads of Maelstrom that scenario files can name, and the algorithms that run them.
#pragma once
#include "sim/scenario/maelstrom_workload.hpp"

namespace faultline {

inline constexpr std::string_view maelstrom_services = "MaelstromServices";
inline constexpr std::array<MaelstromWorkload, 10> maelstrom_workloads = {
    {{"echo", "MaelstromEcho"},
     {"unique-ids", "MaelstromUniqueIds", true},
     {"broadcast", "MaelstromBroadcast"},
     {"g-set", "MaelstromGSet"},
     {"g-counter", "MaelstromGCounter", true},
     {"pn-counter", "MaelstromPnCounter", true},
     {"lin-kv", "MaelstromLinKv", true},
     {"kafka", "MaelstromKafka", true, {"Send", "Poll", "Commit", "Resume"}},
     {"txn-rw-register", "MaelstromTxnRwRegister", true},
     {"txn-list-append", "MaelstromTxnListAppend", true}}};

}  // namespace faultline
