#include "kernel/net/inet_socket.hpp"

#include "kernel/net/connection.hpp"
#include "kernel/net/interfaces.hpp"

namespace faultline::kernel {
namespace {

/// Whether a socket that is bound to `bound` gets the packets for `other`.
bool covers_address(const Endpoint& bound, const SocketOptions& options, const Endpoint& other) {
  if (!bound.is_any()) return bound.address == other.address;
  return bound.is_ip6 == other.is_ip6 || (bound.is_ip6 && !options.is_ip6_only);
}

}  // namespace

InetSocket::InetSocket(Network::Parts& network, int family, int type)
    : Socket(network, family, type, type == SOCK_STREAM ? IPPROTO_TCP : IPPROTO_UDP),
      own{.is_ip6 = family == AF_INET6},
      ports_(type == SOCK_STREAM ? network.tcp_ports : network.udp_ports),
      named_(own) {}

InetSocket* InetSocket::find_receiver(const Network::Parts::Ports& ports, const Packet& packet) {
  std::vector<InetSocket*> best;
  int best_rank = 0;
  for (auto [at, end] = ports.equal_range(packet.to_port); at != end; ++at) {
    InetSocket& socket = *at->second;
    if (!covers_address(socket.own, *socket.options, Endpoint::at(packet.to, 0)) || !socket.wants(packet)) continue;
    const int interface = socket.options->bound_interface;
    if (interface != 0 && interface != interface_for(socket.network.kernel, packet.to).index) continue;
    const int rank = (socket.own.is_any() ? 0 : 8) + (socket.peer ? 4 : 0) + (interface != 0 ? 2 : 0) +
                     (socket.family == AF_INET ? 1 : 0);
    if (rank > best_rank) best.clear();
    best_rank = std::max(best_rank, rank);
    if (rank == best_rank) best.push_back(&socket);
  }
  if (best.empty()) return nullptr;
  if (!best.back()->options->reuses_port) return best.back();
  return best[mix(std::uint64_t{packet.from} << 16 | packet.from_port) % best.size()];
}

void InetSocket::bind(Process&, std::string_view name) {
  const Endpoint wanted = endpoint_of(name, family);
  const bool is_unspecified = family == AF_INET && family_of(name) == AF_UNSPEC && wanted.is_any();
  if (family_of(name) != family && !is_unspecified) throw Errno{EAFNOSUPPORT};
  if (options->is_ip6_only && !wanted.is_ip6) throw Errno{EINVAL};
  if (!wanted.is_any() && !network.is_own(wanted.address)) check_free_bind(wanted);
  if (has_port()) throw Errno{EINVAL};
  if (wanted.port == 0 && options->get(IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT) != 0) own = wanted;
  else take_port(wanted);
  named_ = wanted;
}

void InetSocket::check_free_bind(const Endpoint& wanted) const {
  if (wanted.is_ip6) network.want_ipv6();
  if (options->get(IPPROTO_IP, IP_FREEBIND) == 0 && options->get(IPPROTO_IPV6, IPV6_FREEBIND) == 0)
    throw Errno{EADDRNOTAVAIL};
  if (!wanted.is_ip6) return;
  network.kernel.note_gap("a program used IP_FREEBIND with an IPv6 address, which Faultline lacks");
  throw Errno{EADDRNOTAVAIL};
}

InetSocket::Route InetSocket::route_to(std::string_view name, bool is_probe) const {
  const int named_family = type == SOCK_DGRAM && family_of(name) == AF_INET ? AF_INET : family;
  Endpoint to = endpoint_of(name, named_family);
  if (family_of(name) != named_family) throw Errno{EAFNOSUPPORT};
  const bool is_bound_to_ip4 = !own.is_ip6, is_bound_to_ip6 = own.is_ip6 && (!own.is_any() || options->is_ip6_only);
  if (to.is_any() && is_bound_to_ip4) to = {own.is_any() ? INADDR_LOOPBACK : own.address, to.port};
  if (to.is_any()) to.address = to.is_ip6 ? Endpoint::ip6_loopback : INADDR_LOOPBACK;
  const MachineSetup& setup = network.kernel.setup;
  const auto forward = setup.forwards.find(to.port);
  if (forward != setup.forwards.end() && type == SOCK_STREAM && !to.is_ip6 && to.is_loopback() &&
      !network.tcp_ports.contains(to.port))
    to = Endpoint::at(setup.present_address(forward->second.address), forward->second.port);
  if (to.is_ip6 && is_bound_to_ip4) throw Errno{EAFNOSUPPORT};
  if (!to.is_ip6 && is_bound_to_ip6) throw Errno{ENETUNREACH};
  if (type == SOCK_DGRAM && (to.address == INADDR_BROADCAST || IN_MULTICAST(to.address))) {
    if (to.address == INADDR_BROADCAST && !options->may_broadcast) throw Errno{EACCES};
    network.kernel.note_gap("a program used broadcast or multicast, which Faultline lacks");
  }
  const bool is_local = network.is_own(to.address);
  if (!is_local && to.is_ip6 && !is_probe) network.want_ipv6();
  if (!is_local && !network.is_machine(to.address)) throw Errno{ENETUNREACH};
  if (!is_local) network.needs_ipv6 = false;
  Route route{network.kernel.setup.address, to};
  if (!own.is_any()) route.from = own.address;
  else if (to.is_loopback()) route.from = to.is_ip6 ? Endpoint::ip6_loopback : INADDR_LOOPBACK;
  check_route(route, options->bound_interface);
  return route;
}

void InetSocket::check_route(const Route& route, int interface) const {
  if (!network.is_own(route.from)) throw Errno{route.to.is_ip6 ? EINVAL : ENETUNREACH};
  if (!network.is_own(route.to.address) && Endpoint{route.from}.is_loopback()) throw Errno{EINVAL};
  if (interface == 0 || interface == interface_for(network.kernel, route.to.address).index) return;
  if (!std::ranges::contains(interfaces_of(network.kernel), interface, &NetworkInterface::index)) throw Errno{ENODEV};
  network.kernel.note_gap(
      "a program sent to an address outside the subnet of its chosen interface, which Faultline lacks");
  throw Errno{ENETUNREACH};
}

std::uint16_t InetSocket::pick_port(const std::function<bool(std::uint16_t)>& is_free, int error_if_none) const {
  const std::uint64_t start = network.draws.below(ephemeral_ports);
  for (unsigned i = 0; i < ephemeral_ports; ++i) {
    const auto port = static_cast<std::uint16_t>(first_ephemeral_port + (start + i) % ephemeral_ports);
    if (!ports_.contains(port) && is_free(port)) return port;
  }
  throw Errno{error_if_none};
}

void InetSocket::take_port(Endpoint wanted) {
  const auto is_free = [&](std::uint16_t port) { return !is_in_use({wanted.address, port, wanted.is_ip6}, false); };
  if (wanted.port == 0) {
    wanted.port = pick_port(is_free, EADDRINUSE);
    if (type == SOCK_STREAM) network.ephemeral_tcp_ports.insert(wanted.port);
  } else if (is_in_use(wanted, true)) {
    throw Errno{EADDRINUSE};
  }
  own = wanted;
  ports_.emplace(own.port, this);
  is_in_table_ = true;
}

void InetSocket::leave_port() {
  if (!std::exchange(is_in_table_, false)) return;
  const auto [first, end] = ports_.equal_range(own.port);
  ports_.erase(std::find_if(first, end, [this](const auto& entry) { return entry.second == this; }));
}

void InetSocket::forget_chosen_address() {
  if (named_.port == 0) leave_port();
  own = named_;
}

bool InetSocket::is_in_use(const Endpoint& wanted, bool may_share) const {
  const auto is_in_the_way = [&](const Endpoint& other, const SocketOptions& others, bool is_listening) {
    if (!covers_address(wanted, *options, other) && !covers_address(other, others, wanted)) return false;
    const int interface = options->bound_interface;
    if (interface != 0 && others.bound_interface != 0 && interface != others.bound_interface) return false;
    const bool shares_address = options->reuses_address && others.reuses_address && !is_listening;
    return !may_share || !(shares_address || (options->reuses_port && others.reuses_port));
  };
  for (auto [at, end] = ports_.equal_range(wanted.port); at != end; ++at) {
    const InetSocket& other = *at->second;
    if (&other != this && is_in_the_way(other.own, *other.options, other.is_listening())) return true;
  }
  if (type != SOCK_STREAM) return false;
  const auto end = network.connections.end();
  for (auto at = network.connections.lower_bound({wanted.port}); at != end && at->first.port == wanted.port; ++at)
    if (is_in_the_way(Endpoint::at(at->first.address, wanted.port), *at->second->options, false)) return true;
  return false;
}

}  // namespace faultline::kernel
