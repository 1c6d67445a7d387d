// machine_packets.hpp: sends the packets of a machine as messages, and ends a flood.
#pragma once
#include "machines/group/computer_of_group.hpp"

namespace faultline {

struct PacketSender {
  std::uint64_t packets = 0;  ///< sent in the second that began at `counted_since`
  Time counted_since{};

  void send(Context&, ComputerOfGroup&, Packet);
  /// For a message that the caller sends itself.
  void count(Context&, ComputerOfGroup&, ProcessId to);
};

}  // namespace faultline
