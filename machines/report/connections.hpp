// connections.hpp: who has talked to whom in a run of machines, as far as their packets show it.
#pragma once
#include <array>
#include <optional>
#include <vector>

#include "explain/timeline/run_log.hpp"

namespace faultline {

/// A connection of TCP, or all datagrams between two ports. The client is the machine that sent first.
struct MachineConnection {
  enum class State : std::uint8_t { Unanswered, Open, HalfClosed, Closed, Reset, Refused, Datagrams };
  ProcessId client{}, server{};
  std::uint16_t client_port = 0, server_port = 0;
  State state = State::Unanswered;
  bool is_udp = false;
  std::size_t first_event = 0;
  std::size_t last_event = 0;            ///< that changed the state; of UDP, the last datagram
  ProcessId ended_by = nobody;           ///< the machine that sent the first Fin, or the Reset
  std::array<std::uint64_t, 2> bytes{};  ///< sent by the client and by the server; a repetition does not count
  std::uint64_t lost = 0;                ///< packets
};

/// In the order of their first packets. A packet changes the state when it is sent, even if it is lost.
std::vector<MachineConnection> connections_of(const explain::RunLog&);

}  // namespace faultline
