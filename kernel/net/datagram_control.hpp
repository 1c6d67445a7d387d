// datagram_control.hpp: the IP-level ancillary data of UDP, as in ip(7), ipv6(7) and RFC 3542.
#pragma once
#include "kernel/net/socket.hpp"

namespace faultline::kernel {

/// The IP header fields that a sender controls. IPv6 calls them hop limit and traffic class. They travel in
/// Packet::window, which UDP does not otherwise use, so that the packets in stored traces keep their format.
struct IpHeader {
  static constexpr int default_ttl = 64;  ///< net.ipv4.ip_default_ttl
  int ttl = default_ttl, tos = 0;

  /// The defaults are encoded as 0.
  std::uint32_t encoded() const { return static_cast<std::uint32_t>(tos << 8 | (ttl ^ default_ttl)); }
  static IpHeader of(const Packet& packet) {
    return {static_cast<std::uint8_t>(packet.window) ^ default_ttl, static_cast<std::uint8_t>(packet.window >> 8)};
  }
};

/// The size of the IP and UDP headers. An ICMP header is as large as a UDP header.
constexpr std::size_t datagram_overhead(bool is_ip6) { return is_ip6 ? 48 : 28; }

struct SendParameters {
  IpHeader header{};
  bool may_fragment = true;
  std::uint32_t source = INADDR_ANY;  ///< from IP_PKTINFO or IPV6_PKTINFO, as is the interface
  int interface = 0;
};

/// The socket's options, overridden by the control messages of one sendmsg(). `is_ip6` describes the destination.
/// Throws Errno for an invalid or unsupported control message.
SendParameters send_parameters(Kernel&, const Socket&, bool is_ip6, const ControlMessages&);

/// Appends the control messages that the socket's options request for a received packet, in the order of Linux.
void append_ip_control(const Kernel&, const Socket&, const Packet&, ControlMessages&);

}  // namespace faultline::kernel
