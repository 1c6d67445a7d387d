#include "kernel/net/endpoint.hpp"

#include <cstddef>

namespace faultline::kernel {
namespace {

Endpoint ip4_endpoint(std::uint32_t address, std::uint16_t port) {
  return {address == Endpoint::ip6_loopback ? Endpoint::nowhere : address, port};
}

}  // namespace

int family_of(std::string_view name) {
  if (name.size() < sizeof(sa_family_t)) throw Errno{EINVAL};
  return value_in<sa_family_t>(name);
}

Endpoint endpoint_of(std::string_view name, int family) {
  if (name.size() < (family == AF_INET ? sizeof(sockaddr_in) : offsetof(sockaddr_in6, sin6_scope_id)))
    throw Errno{EINVAL};
  if (family == AF_INET) {
    const auto ip4 = value_in<sockaddr_in>(name);
    return ip4_endpoint(ntohl(ip4.sin_addr.s_addr), ntohs(ip4.sin_port));
  }
  const auto ip6 = value_in<sockaddr_in6>(name);
  const std::uint16_t port = ntohs(ip6.sin6_port);
  if (IN6_IS_ADDR_V4MAPPED(&ip6.sin6_addr)) return ip4_endpoint(ntohl(ip6.sin6_addr.s6_addr32[3]), port);
  if (IN6_IS_ADDR_UNSPECIFIED(&ip6.sin6_addr)) return {INADDR_ANY, port, true};
  return {IN6_IS_ADDR_LOOPBACK(&ip6.sin6_addr) ? Endpoint::ip6_loopback : Endpoint::nowhere, port, true};
}

std::string name_of(const Endpoint& endpoint, int family) {
  if (family == AF_INET)
    return std::string(bytes_of(sockaddr_in{AF_INET, htons(endpoint.port), {htonl(endpoint.address)}, {}}));
  sockaddr_in6 ip6{AF_INET6, htons(endpoint.port), 0, {}, 0};
  if (!endpoint.is_ip6) ip6.sin6_addr.s6_addr32[2] = htonl(0xffff);
  ip6.sin6_addr.s6_addr32[3] = htonl(endpoint.address);
  return std::string(bytes_of(ip6));
}

}  // namespace faultline::kernel
