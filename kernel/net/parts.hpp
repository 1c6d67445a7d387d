// parts.hpp: the tables of the sockets of a machine, and the way of its packets.
#pragma once
#include <deque>

#include "kernel/net/socket.hpp"

namespace faultline::kernel {

class Connection;   // net/connection.hpp
class InetSocket;   // net/inet_socket.hpp
class LocalSocket;  // net/local_socket.cpp

struct ConnectionKey {
  std::uint16_t port = 0, peer_port = 0;
  std::uint32_t address = 0, peer_address = 0;
  auto operator<=>(const ConnectionKey&) const = default;
};

/// The one alarm of all connections.
struct ConnectionTimers : Alarm {
  explicit ConnectionTimers(Network::Parts& network) : network(network) {}
  std::optional<Time> due() const override;
  void ring() override;

  Network::Parts& network;
  std::map<std::pair<Time, ConnectionKey>, Connection*> waiting;
};

struct Network::Parts {
  using Ports = std::multimap<std::uint16_t, InetSocket*>;

  explicit Parts(Kernel&);
  Time now() const { return kernel.clocks.now; }
  Duration wall_time() const { return kernel.clocks.read(CLOCK_REALTIME); }
  /// Returns the inode of a new socket.
  std::uint64_t add_socket();
  bool is_own(std::uint32_t address) const;
  bool is_machine(std::uint32_t address) const;

  /// A packet for this machine waits for deliver_local(), so that no connection is entered twice.
  void send(Packet);
  void deliver_local();
  void deliver(const Packet&);
  /// Null if the number is not that of a stream, or if its connection is gone.
  std::shared_ptr<Connection> find_stream(int number) const;
  std::set<OpenPort> open_ports() const;  ///< see Machine::open_ports()
  ListenerLoad load_of_tcp_port(std::uint16_t) const;
  /// Notes that a program has asked for an IPv6 address other than ::1.
  void want_ipv6();

  Kernel& kernel;
  Draws& draws;  ///< of ports and sequence numbers
  Ports tcp_ports, udp_ports;
  std::map<ConnectionKey, std::shared_ptr<Connection>> connections;
  std::shared_ptr<ConnectionTimers> timers;             ///< null before the first socket
  std::map<std::uint64_t, LocalSocket*> local_sockets;  ///< by inode
  std::map<std::string, LocalSocket*> local_names;
  std::deque<Packet> local_packets;
  std::uint64_t last_inode = 10000;
  StreamWatch stream_watch;                          ///< of Machine::watch_streams()
  std::map<int, std::weak_ptr<Connection>> streams;  ///< the connections that it sees
  int last_stream = 0;
  std::set<std::uint16_t> ephemeral_tcp_ports;  ///< that bind() or listen() has ever chosen
  std::set<std::string> names_with_ipv4;        ///< whose A records DNS has returned
  bool needs_ipv6 = false;                      ///< see Machine::needs_ipv6()
};

/// A packet back to the sender of this one.
Packet reply_to(const Packet&, Packet::Kind);
/// Closes the descriptions that are on their way through local sockets, and so may keep each other open.
void drop_rights(Network::Parts&);
/// The answer to a query of DNS. Empty if it is no query.
std::string answer_dns(Network::Parts&, std::string_view query);

}  // namespace faultline::kernel
