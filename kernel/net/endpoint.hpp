// endpoint.hpp: addresses of IPv4 and IPv6. The only address of IPv6 that a machine has is ::1.
#pragma once
#include <netinet/in.h>

#include "kernel/basics.hpp"

namespace faultline::kernel {

/// An address and a port, in the byte order of the host. A mapped address of IPv4 is an ordinary one.
struct Endpoint {
  /// No packet of IPv4 has these two addresses. So they can stand for ::1, and for each address that nobody has.
  static constexpr std::uint32_t ip6_loopback = 1, nowhere = 2;

  std::uint32_t address = INADDR_ANY;
  std::uint16_t port = 0;
  bool is_ip6 = false;  ///< tells :: from 0.0.0.0

  static Endpoint at(std::uint32_t address, std::uint16_t port) { return {address, port, address == ip6_loopback}; }
  bool is_any() const { return address == INADDR_ANY; }
  bool is_loopback() const { return address >> 24 == IN_LOOPBACKNET || address == ip6_loopback; }
  bool operator==(const Endpoint&) const = default;
};

/// The value that the bytes begin with. Missing bytes are 0.
template <class T> T value_in(std::string_view bytes) {
  T value{};
  bytes.copy(reinterpret_cast<char*>(&value), sizeof value);
  return value;
}

/// A *name* is the bytes of a sockaddr. These throw Errno{EINVAL} if it is too short.
int family_of(std::string_view name);
Endpoint endpoint_of(std::string_view name, int family);
std::string name_of(const Endpoint&, int family);

}  // namespace faultline::kernel
