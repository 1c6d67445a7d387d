#include "kernel/net/network.hpp"

#include "kernel/net/connection.hpp"
#include "kernel/net/datagram_control.hpp"
#include "kernel/net/inet_socket.hpp"
#include "sim/core/hash.hpp"

namespace faultline::kernel {
namespace {

constexpr std::uint32_t name_server = 0x7f000035;  // 127.0.0.53
constexpr std::uint16_t name_server_port = 53;

std::uint32_t checksum_of(const Packet& packet) {
  std::uint64_t sum = hash_of(packet.bytes);
  for (const std::uint64_t field : std::initializer_list<std::uint64_t>{
           static_cast<std::uint64_t>(packet.kind), packet.from, packet.to, packet.from_port, packet.to_port,
           packet.sequence, packet.acknowledged, packet.window})
    sum = mix(sum + field);
  return static_cast<std::uint32_t>(sum);
}

/// An ICMP error quotes as much of the datagram as fits into 576 bytes (RFC 1812), or 1,280 for IPv6 (RFC 4443).
Packet port_unreachable(const Packet& datagram) {
  const bool is_ip6 = datagram.to == Endpoint::ip6_loopback;
  Packet reply = reply_to(datagram, Packet::Kind::Unreachable);
  reply.bytes = datagram.bytes.substr(0, (is_ip6 ? 1280 : 576) - 2 * datagram_overhead(is_ip6));
  return reply;
}

/// Call this if no socket wants the packet.
void note_if_only_ipv6_is_served(Network::Parts& network, const Network::Parts::Ports& ports, const Packet& packet) {
  const auto [first, end] = ports.equal_range(packet.to_port);
  const auto serves_ipv6 = [&](const auto& bound) {
    const InetSocket& socket = *bound.second;
    const bool is_server = packet.kind == Packet::Kind::Syn ? socket.is_listening() : !socket.has_peer();
    return is_server && socket.address().is_ip6 && socket.address().is_any();
  };
  if (!network.is_own(packet.from) && std::any_of(first, end, serves_ipv6))
    network.kernel.note_gap("a server accepts only IPv6, which Faultline lacks between machines");
}

void deliver_datagram(Network::Parts& network, const Packet& packet) {
  InetSocket* const socket = InetSocket::find_receiver(network.udp_ports, packet);
  const bool is_datagram = packet.kind == Packet::Kind::Datagram;
  const bool is_query = is_datagram && packet.to == name_server && packet.to_port == name_server_port;
  if (is_query && (!socket || socket->address().is_any())) {
    Packet answer = reply_to(packet, Packet::Kind::Datagram);
    answer.bytes = answer_dns(network, packet.bytes);
    if (!answer.bytes.empty()) network.send(std::move(answer));
  } else if (socket) {
    socket->take(packet);
  } else if (is_datagram) {
    note_if_only_ipv6_is_served(network, network.udp_ports, packet);
    network.send(port_unreachable(packet));
  }
}

void deliver_segment(Network::Parts& network, const Packet& packet) {
  const auto found = network.connections.find({packet.to_port, packet.from_port, packet.to, packet.from});
  if (found != network.connections.end()) {
    const std::shared_ptr<Connection> connection = found->second;
    if (!connection->gives_way_to(packet)) return connection->take(packet);
  }
  InetSocket* const listener =
      packet.kind == Packet::Kind::Syn ? InetSocket::find_receiver(network.tcp_ports, packet) : nullptr;
  if (listener) return listener->take(packet);
  if (packet.kind == Packet::Kind::Syn) note_if_only_ipv6_is_served(network, network.tcp_ports, packet);
  refuse_segment(network, packet);
}

}  // namespace

Packet reply_to(const Packet& packet, Packet::Kind kind) {
  return {.kind = kind, .from = packet.to, .to = packet.from, .from_port = packet.to_port, .to_port = packet.from_port};
}

std::optional<Time> ConnectionTimers::due() const {
  return waiting.empty() ? std::nullopt : std::optional(waiting.begin()->first.first);
}

void ConnectionTimers::ring() {
  while (!waiting.empty() && *due() <= network.now()) {
    waiting.begin()->second->shared_from_this()->ring();
    network.deliver_local();
  }
}

Network::Parts::Parts(Kernel& kernel) : kernel(kernel), draws(kernel.draws(stream("sockets"))) {}

std::uint64_t Network::Parts::add_socket() {
  if (!timers) {  // not in the constructor, because the scheduler is made after the network
    timers = std::make_shared<ConnectionTimers>(*this);
    kernel.add_alarm(timers);
  }
  return ++last_inode;
}

bool Network::Parts::is_own(std::uint32_t address) const {
  return Endpoint{address}.is_loopback() || address == kernel.setup.address;
}

bool Network::Parts::is_machine(std::uint32_t address) const {
  return std::ranges::contains(kernel.setup.hosts, address, &MachineSetup::Host::address) ||
         std::ranges::any_of(kernel.setup.moved_hosts, [&](const auto& moved) { return moved.second == address; });
}

void Network::Parts::send(Packet packet) {
  if (is_own(packet.to)) return local_packets.push_back(std::move(packet));
  packet.checksum = checksum_of(packet);
  kernel.output.packets.push_back(std::move(packet));
}

void Network::Parts::deliver_local() {
  while (!local_packets.empty()) {
    const Packet packet = std::move(local_packets.front());
    local_packets.pop_front();
    deliver(packet);
  }
}

void Network::Parts::deliver(const Packet& packet) {
  if (packet.kind == Packet::Kind::Datagram || packet.kind == Packet::Kind::Unreachable)
    deliver_datagram(*this, packet);
  else deliver_segment(*this, packet);
}

std::shared_ptr<Connection> Network::Parts::find_stream(int number) const {
  const auto found = streams.find(number);
  return found == streams.end() ? nullptr : found->second.lock();
}

std::set<OpenPort> Network::Parts::open_ports() const {
  std::set<OpenPort> open;
  for (const auto& [port, socket] : tcp_ports)
    if (socket->is_listening() && !ephemeral_tcp_ports.contains(port)) open.insert({port, false});
  for (const auto& [port, socket] : udp_ports)  // resolvers choose random source ports themselves
    if (port < first_ephemeral_port && !socket->has_peer()) open.insert({port, true});
  return open;
}

ListenerLoad Network::Parts::load_of_tcp_port(std::uint16_t port) const {
  ListenerLoad all;
  for (auto [bound, end] = tcp_ports.equal_range(port); bound != end; ++bound) {
    const ListenerLoad one = bound->second->load();
    all = {all.accepted + one.accepted, all.has_queue || one.has_queue};
  }
  return all;
}

void Network::Parts::want_ipv6() {
  kernel.note_missing("IPv6");
  needs_ipv6 = true;
}

Network::Network(Kernel& kernel) : parts_(std::make_unique<Parts>(kernel)) {}

Network::~Network() { drop_rights(*parts_); }

void Network::receive(const Packet& packet) {
  if (packet.checksum != checksum_of(packet) || packet.to != parts_->kernel.setup.address) return;
  if (parts_->is_own(packet.from) || !parts_->is_machine(packet.from)) return;
  if (parts_->kernel.setup.refuses_connections && packet.kind == Packet::Kind::Syn) refuse_segment(*parts_, packet);
  else parts_->deliver(packet);
}

void Network::lose_power() {
  drop_rights(*parts_);
  if (parts_->timers) parts_->timers->waiting.clear();
  parts_->connections.clear();
  parts_->streams.clear();
  parts_->local_packets.clear();
}

}  // namespace faultline::kernel
