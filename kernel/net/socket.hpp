// socket.hpp: what all kinds of socket have in common. A *name* is the bytes of a sockaddr.
#pragma once
#include <sys/socket.h>

#include <utility>

#include "kernel/net/endpoint.hpp"
#include "kernel/net/network.hpp"

struct tcp_info;

namespace faultline::kernel {

struct Piece;  // calls/call.hpp

/// The values are those that getsockopt returns. A socket from accept() begins with those of its listener.
struct SocketOptions {
  static constexpr int usual_buffer = 212992;  ///< net.core.rmem_default and rmem_max, and the same for wmem

  int send_buffer = usual_buffer, receive_buffer = usual_buffer;
  bool is_send_buffer_fixed = false, is_receive_buffer_fixed = false;  ///< otherwise TCP lets them grow
  int reuses_address = 0, reuses_port = 0, is_ip6_only = 0, may_broadcast = 0;
  int keeps_alive = 0, keepalive_idle = 7200, keepalive_interval = 75, keepalive_count = 9;
  int user_timeout = 0;  ///< in milliseconds
  int syn_retries = 6;
  int defer_accept = 0;  ///< in seconds
  linger lingers{};
  int receive_lowat = 1, notsent_lowat = 0, is_corked = 0, window_clamp = 0;
  int bound_interface = 0;                      ///< its index, or 0 for any
  int timestamp_type = 0;                       ///< SO_TIMESTAMP, SO_TIMESTAMPNS, or 0
  std::map<std::pair<int, int>, int> others{};  ///< by level and number: options without a field that were set

  /// The value of an option in net/option_table.cpp.
  int get(int level, int number) const;
};

/// Ancillary data; see cmsg(3).
struct ControlMessage {
  int level, type;
  std::string data;
};
using ControlMessages = std::vector<ControlMessage>;

template <class T> ControlMessage control_message(int level, int type, const T& value) {
  return {level, type, std::string(bytes_of(value))};
}

struct SocketMessage {
  std::string bytes{};
  std::string name{};                                  ///< of the other side; may be empty
  std::vector<std::shared_ptr<Description>> rights{};  ///< of SCM_RIGHTS
  ControlMessages control{};                           ///< all other ancillary data
};

/// Functions that return nothing throw Errno. None of them waits, but for connect().
class Socket : public Description, public std::enable_shared_from_this<Socket> {
 public:
  static constexpr unsigned readable = POLLIN | POLLRDNORM, writable = POLLOUT | POLLWRNORM;
  static constexpr unsigned most_backlog = 4096;  ///< net.core.somaxconn

  Socket(Network::Parts&, int family, int type, int protocol);

  virtual void bind(Process&, std::string_view name) = 0;
  virtual void listen(Process&, unsigned /*backlog*/) { throw Errno{EOPNOTSUPP}; }
  /// Null if no connection is ready. Sets the name of the peer.
  virtual std::shared_ptr<Socket> accept(std::string& /*name*/) { throw Errno{EOPNOTSUPP}; }
  /// Returns as a handler does.
  virtual long connect(Call&, std::string_view name) = 0;
  virtual void shutdown(bool /*reading*/, bool /*writing*/) { throw Errno{EOPNOTSUPP}; }
  virtual std::string own_name() const = 0;
  virtual std::string peer_name() const = 0;

  /// Returns as write() does. A message with a name needs the process, whose folder a path may be relative to.
  virtual long send(const SocketMessage&, Process*) = 0;
  /// Returns as read() does, but for a datagram its whole size, which may be more than `most`.
  virtual long receive(SocketMessage&, std::size_t most, bool peeks) = 0;
  /// Like receive(), for MSG_ERRQUEUE.
  virtual long receive_error(SocketMessage&, std::size_t /*most*/) { return -EAGAIN; }

  virtual int take_error() { return std::exchange(error, 0); }
  virtual bool is_listening() const { return false; }
  virtual bool has_port() const { return false; }
  virtual ucred peer_credentials() const { return {0, static_cast<uid_t>(-1), static_cast<gid_t>(-1)}; }
  virtual std::size_t unsent() const { return 0; }  ///< for SIOCOUTQ
  virtual void describe_tcp(tcp_info&) const {}
  virtual void options_changed() {}
  /// Sends the data that TCP_CORK has held back.
  virtual void push() {}
  /// With SO_LINGER, what close() waits for. It works after the socket is gone.
  virtual std::function<bool()> end_of_lingering() const { return {}; }

  Edges edges(unsigned wanted) const override { return wakes + transfers.of(wanted); }
  long read(std::string& out, std::size_t most) override;
  long write(std::string_view bytes) override { return send({std::string(bytes)}, nullptr); }
  long control(Call&, unsigned long request, Address argument) override;
  void describe(struct stat&) const override;
  std::string name() const override { return "socket:[" + std::to_string(inode) + "]"; }

  /// Wakes an edge-triggered epoll, which after a short transfer would wait for more data or room.
  void add_edge() { ++wakes; }
  std::uint64_t cookie() const { return inode; }

  const int family, type, protocol;
  std::shared_ptr<SocketOptions> options = std::make_shared<SocketOptions>();

 protected:
  /// What a message takes of a buffer. Linux also counts its own structures.
  static std::size_t cost_of(std::size_t size) { return size + 767; }
  /// The control message for a wall-clock time of arrival, if SO_TIMESTAMP or SO_TIMESTAMPNS requests one.
  ControlMessages timestamp(Duration arrival) const;

  Network::Parts& network;
  const std::uint64_t inode;
  int error = 0;
  Edges wakes;  ///< changes of the state, which wake all waiters
  DirectedEdges transfers;
};

std::shared_ptr<Socket> make_tcp_socket(Network::Parts&, int family);
class Connection;
/// Takes the next ready connection of a listening TCP socket, without making a socket for it. Null if there is none.
std::shared_ptr<Connection> accept_bare_connection(Socket& listener);
std::shared_ptr<Socket> make_udp_socket(Network::Parts&, int family);
std::shared_ptr<Socket> make_local_socket(Network::Parts&, int type);
std::array<std::shared_ptr<Socket>, 2> make_local_pair(Network::Parts&, int type, const Process&);
std::shared_ptr<Socket> make_netlink_socket(Network::Parts&, int type, const Process&);

/// Answers SIOCGIFCONF and the like.
long control_interfaces(Call&, unsigned long request, Address argument);

// calls/socket.cpp defines these.
std::shared_ptr<Socket> socket_of(const Call&);  ///< of the first argument
/// The handler of close, for any descriptor. It may wait because of SO_LINGER.
long close_and_linger(Call&);
std::string read_socket_name(const Call&, Address, int size);
/// `size` points to the room at `address`, and gets the size of the whole name.
void write_socket_name(const Call&, std::string_view name, Address address, Address size);

/// read() for a stream socket with SO_RCVLOWAT, which keeps waiting after a partial result. Nothing for other
/// descriptions. calls/socket_transfer.cpp defines it.
std::optional<long> read_to_low_water_mark(Call&, const Description&, const std::vector<Piece>&);

}  // namespace faultline::kernel
