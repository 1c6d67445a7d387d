// interfaces.hpp: the network interfaces of a machine, lo and eth0.
#pragma once
#include <net/if.h>

#include "kernel/core/kernel.hpp"
#include "kernel/net/endpoint.hpp"

namespace faultline::kernel {

struct NetworkInterface {
  int index;
  std::string name;
  std::uint32_t address;
  std::uint8_t prefix;
  unsigned flags;
  std::uint16_t hardware;
  int mtu;

  bool is_loopback() const { return (flags & IFF_LOOPBACK) != 0; }
  std::uint32_t mask() const { return ~0U << (32 - prefix); }
  std::uint32_t broadcast() const { return is_loopback() ? 0 : address | ~mask(); }
  std::string hardware_address() const {
    return is_loopback() ? std::string(6, '\0') : "\x02\x42" + std::string(bytes_of(htonl(address)));
  }
};

std::array<NetworkInterface, 2> interfaces_of(const Kernel&);
/// The interface whose subnet contains the address. Linux attributes even local packets to it.
NetworkInterface interface_for(const Kernel&, std::uint32_t address);
/// The size of the largest IP packet that reaches the destination without fragmentation.
int path_mtu(const Kernel&, const Endpoint& destination);

}  // namespace faultline::kernel
