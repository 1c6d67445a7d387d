// packet.hpp: what machines send each other. The kernel makes packets, and traces store them.
#pragma once
#include <cstdint>
#include <string>

namespace faultline {

/// A packet of TCP or UDP between two machines. The network may lose, delay, repeat, reorder and change it.
struct Packet {
  enum class Kind : std::uint8_t { Syn, SynAck, Data, Ack, Fin, Reset, Datagram, Unreachable };
  Kind kind{};
  std::uint32_t from = 0, to = 0;  ///< addresses of IPv4, in the byte order of the host
  std::uint16_t from_port = 0, to_port = 0;
  std::uint64_t sequence = 0, acknowledged = 0;
  std::uint32_t window = 0;    ///< in a Datagram: its TTL and TOS, or 0 for the defaults
  std::uint32_t checksum = 0;  ///< of all other fields
  std::string bytes{};
};

}  // namespace faultline
