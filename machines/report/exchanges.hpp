// exchanges.hpp: finds the packets that carry the operations of the clients of machines.
#pragma once
#include "explain/timeline/run_log.hpp"

namespace faultline {

struct MachineExchange {
  explain::MachineOperations::Brief operation;
  std::optional<std::size_t> request{}, answer{};  ///< events of the log, each the Send of a packet
};

/// One for each operation. Faultline does not read packets, so it takes the last data that the client has received
/// from its server as the answer, and the last data that it had sent there as the request. An operation has no packets
/// if it has failed, or if its machine had another operation open.
std::vector<MachineExchange> exchanges_of(const explain::RunLog&);

}  // namespace faultline
