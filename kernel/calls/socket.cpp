// The calls that make, name and connect sockets.
#include "kernel/net/socket.hpp"

#include <linux/capability.h>
#include <linux/netlink.h>

#include "kernel/calls/call.hpp"
#include "kernel/core/scheduler.hpp"
#include "kernel/core/stop_causes.hpp"
#include "kernel/net/endpoint.hpp"

namespace faultline::kernel {
namespace {

constexpr int socket_flags = SOCK_CLOEXEC | SOCK_NONBLOCK;

int socket_type_of(const Call& call) {
  const int type = call.integer(1) & ~socket_flags;
  if (type < 0 || type > SOCK_PACKET) throw Errno{EINVAL};
  return type;
}

/// Raw sockets and those of ICMP fail as they do for an ordinary user.
std::shared_ptr<Socket> make_inet_socket(Network::Parts& network, int family, int type, int protocol) {
  if (protocol < 0 || protocol >= IPPROTO_MAX) throw Errno{EINVAL};
  if (type == SOCK_STREAM && (protocol == 0 || protocol == IPPROTO_TCP)) return make_tcp_socket(network, family);
  if (type == SOCK_DGRAM && (protocol == 0 || protocol == IPPROTO_UDP)) return make_udp_socket(network, family);
  if (type == SOCK_DGRAM && (protocol == IPPROTO_ICMP || protocol == IPPROTO_ICMPV6)) throw Errno{EACCES};
  if (type == SOCK_RAW) throw Errno{EPERM};
  throw Errno{type == SOCK_STREAM || type == SOCK_DGRAM ? EPROTONOSUPPORT : ESOCKTNOSUPPORT};
}

std::shared_ptr<Socket> make_socket(const Call& call) {
  Network::Parts& network = call.kernel.network->parts();
  const int family = call.integer(0), type = socket_type_of(call), protocol = call.integer(2);
  const bool has_datagrams = type == SOCK_DGRAM || type == SOCK_RAW;
  if ((family == AF_INET || family == AF_INET6) && type == SOCK_RAW && call.process.credentials.has(CAP_NET_RAW))
    note_absent_syscall(call.kernel, call.process, call.number, "raw sockets");  // Docker would allow them
  if (family == AF_INET || family == AF_INET6) return make_inet_socket(network, family, type, protocol);
  if (family == AF_UNIX) {
    if (protocol != 0 && protocol != PF_UNIX) throw Errno{EPROTONOSUPPORT};
    if (!has_datagrams && type != SOCK_STREAM && type != SOCK_SEQPACKET) throw Errno{ESOCKTNOSUPPORT};
    return make_local_socket(network, has_datagrams ? SOCK_DGRAM : type);
  }
  if (family != AF_NETLINK) throw Errno{family == AF_PACKET ? EPERM : EAFNOSUPPORT};
  if (!has_datagrams) throw Errno{ESOCKTNOSUPPORT};
  if (protocol != NETLINK_ROUTE) throw Errno{EPROTONOSUPPORT};
  return make_netlink_socket(network, type, call.process);
}

long open_socket(Call& call) { return call.add_descriptor(make_socket(call), call.integer(1) & socket_flags); }

long open_socket_pair(Call& call) {
  const std::shared_ptr<Socket> like = make_socket(call);
  if (like->family != AF_UNIX) return -EOPNOTSUPP;
  const auto pair = make_local_pair(call.kernel.network->parts(), like->type, call.process);
  std::array descriptors{-1, -1};
  try {
    for (std::size_t i = 0; i < 2; ++i)
      descriptors[i] = static_cast<int>(call.add_descriptor(pair[i], call.integer(1) & socket_flags));
    call.tracee.put(call.args[3], descriptors);
  } catch (const Errno&) {
    for (const int descriptor : descriptors) call.process.descriptors.close(descriptor, call.process.id);
    throw;
  }
  return 0;
}

long bind_socket(Call& call) {
  socket_of(call)->bind(call.process, read_socket_name(call, call.args[1], call.integer(2)));
  return 0;
}

long listen_on_socket(Call& call) {
  socket_of(call)->listen(call.process, std::min(static_cast<unsigned>(call.args[1]), Socket::most_backlog));
  return 0;
}

long accept_connection(Call& call) {
  const std::shared_ptr<Socket> listener = socket_of(call);
  const int flags = call.number == SYS_accept4 ? call.integer(3) : 0;
  if ((flags & ~socket_flags) != 0) return -EINVAL;
  // Without a free descriptor, the connection must stay in the backlog.
  Descriptors& descriptors = call.process.descriptors;
  descriptors.entries.erase(descriptors.add({}));
  std::string name;
  const std::shared_ptr<Socket> socket = listener->accept(name);
  if (!socket) return call.wait_for(listener, POLLIN);
  if (call.args[1] != 0) write_socket_name(call, name, call.args[1], call.args[2]);
  if (listener->family != AF_UNIX) {
    const std::uint16_t port = endpoint_of(listener->own_name(), listener->family).port;
    call.kernel.scheduler->stop_at(EventKind::Accepts, "port " + std::to_string(port));
  }
  return call.add_descriptor(socket, flags);
}

long connect_socket(Call& call) {
  return socket_of(call)->connect(call, read_socket_name(call, call.args[1], call.integer(2)));
}

long shut_socket_down(Call& call) {
  const std::shared_ptr<Socket> socket = socket_of(call);
  const int how = call.integer(1);
  if (how < SHUT_RD || how > SHUT_RDWR) return -EINVAL;
  socket->shutdown(how != SHUT_WR, how != SHUT_RD);
  return 0;
}

long tell_socket_name(Call& call) {
  const std::shared_ptr<Socket> socket = socket_of(call);
  const std::string name = call.number == SYS_getsockname ? socket->own_name() : socket->peer_name();
  write_socket_name(call, name, call.args[1], call.args[2]);
  return 0;
}

}  // namespace

std::shared_ptr<Socket> socket_of(const Call& call) { return call.description_as<Socket>(call.integer(0), ENOTSOCK); }

long close_and_linger(Call& call) {
  std::function<bool()> is_over = call.has_waited() ? call.thread.wait->is_over : nullptr;
  std::optional<Deadline> deadline;
  if (!call.has_waited()) {
    const auto socket = std::dynamic_pointer_cast<Socket>(call.description(call.integer(0)));
    call.process.descriptors.close(call.integer(0), call.process.id);
    if (!socket || socket.use_count() > 1) return 0;
    is_over = socket->end_of_lingering();
    if (const int seconds = socket->options->lingers.l_linger; seconds >= 0)
      deadline = call.kernel.clocks.after(seconds * 1s);
  }
  if (!is_over || is_over()) return 0;
  return call.wait(is_over, deadline) == Call::waits ? Call::waits : 0;
}

std::string read_socket_name(const Call& call, Address address, int size) {
  if (size < 0 || size > static_cast<int>(sizeof(sockaddr_storage))) throw Errno{EINVAL};
  return call.tracee.read(address, size);
}

void write_socket_name(const Call& call, std::string_view name, Address address, Address size) {
  const int room = call.tracee.get<int>(size);
  if (room < 0) throw Errno{EINVAL};
  if (room > 0 && !name.empty()) call.tracee.write(address, name.substr(0, room));
  if (room != static_cast<int>(name.size())) call.tracee.put(size, static_cast<int>(name.size()));
}

Handlers socket_calls() {
  return {{SYS_socket, open_socket},          {SYS_socketpair, open_socket_pair}, {SYS_bind, bind_socket},
          {SYS_listen, listen_on_socket},     {SYS_accept, accept_connection},    {SYS_accept4, accept_connection},
          {SYS_connect, connect_socket},      {SYS_shutdown, shut_socket_down},   {SYS_getsockname, tell_socket_name},
          {SYS_getpeername, tell_socket_name}};
}

}  // namespace faultline::kernel
