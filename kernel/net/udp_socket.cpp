// A socket of UDP. A sender never waits, and a receiver whose buffer is full drops what arrives.
#include <netinet/icmp6.h>
#include <netinet/ip_icmp.h>
// It needs timespec from the headers above.
#include <linux/errqueue.h>

#include "kernel/net/datagram_control.hpp"
#include "kernel/net/inet_socket.hpp"
#include "kernel/net/interfaces.hpp"

namespace faultline::kernel {
namespace {

class UdpSocket : public InetSocket {
 public:
  UdpSocket(Network::Parts& network, int family) : InetSocket(network, family, SOCK_DGRAM) {}

  long connect(Call&, std::string_view name) override {
    if (family_of(name) == AF_UNSPEC) {
      peer.reset();
      forget_chosen_address();
      return 0;
    }
    const Route route = route_to(name, /*is_probe=*/true);
    if (!has_port()) take_port(own);
    own = Endpoint::at(route.from, own.port);
    peer = route.to;
    return 0;
  }

  void shutdown(bool reading, bool writing) override {
    is_read_shut_ |= reading;
    is_write_shut_ |= writing;
    ++wakes;
    if (!peer) throw Errno{ENOTCONN};  // as on Linux, it has its effect nevertheless
  }

  std::string peer_name() const override {
    if (!peer || peer->port == 0) throw Errno{ENOTCONN};
    return name_of(*peer, family);
  }

  long send(const SocketMessage& message, Process*) override {
    if (!has_port()) take_port(own);
    if (message.name.empty() && !peer) return -EDESTADDRREQ;
    Route route = message.name.empty() ? Route{own.address, *peer} : route_to(message.name);
    if (!message.name.empty() && route.to.port == 0) return -EINVAL;
    const SendParameters parameters = send_parameters(network.kernel, *this, route.to.is_ip6, message.control);
    if (parameters.source != INADDR_ANY) route.from = parameters.source;
    check_route(route, parameters.interface);
    if (message.bytes.size() > (route.to.is_ip6 ? 65527U : 65507U)) return -EMSGSIZE;
    if (!parameters.may_fragment) check_mtu(route.to, message.bytes.size());
    if (error != 0) return -take_error();
    if (is_write_shut_) return -EPIPE;
    network.send({.kind = Packet::Kind::Datagram,
                  .from = route.from,
                  .to = route.to.address,
                  .from_port = own.port,
                  .to_port = route.to.port,
                  .window = parameters.header.encoded(),
                  .bytes = message.bytes});
    network.deliver_local();
    return static_cast<long>(message.bytes.size());
  }

  long receive(SocketMessage& message, std::size_t most, bool peeks) override {
    if (error != 0) return -take_error();
    if (inbox_.empty()) return is_read_shut_ && !is_nonblocking() ? 0 : -EAGAIN;
    const std::size_t size = inbox_.front().packet.bytes.size();
    message = message_of(inbox_.front(), most);
    if (!peeks) {
      used_ -= cost_of(size);
      inbox_.pop_front();
    }
    return static_cast<long>(size);
  }

  long receive_error(SocketMessage& message, std::size_t most) override {
    if (errors_.empty()) return -EAGAIN;
    const auto [arrival, details] = pop_error();
    message = message_of(arrival, most);
    std::string offender = name_of(Endpoint::at(arrival.packet.from, 0), family);
    if (details.ee_origin == SO_EE_ORIGIN_LOCAL) {
      message.control = timestamp(arrival.time);
      offender.assign(offender.size(), '\0');
    } else {
      error = 0;
    }
    if (!errors_.empty() && errors_.front().details.ee_origin != SO_EE_ORIGIN_LOCAL) error = ECONNREFUSED;
    if (!errors_.empty()) ++wakes;
    message.control.push_back(family == AF_INET ? control_message(IPPROTO_IP, IP_RECVERR, details)
                                                : control_message(IPPROTO_IPV6, IPV6_RECVERR, details));
    message.control.back().data += offender;
    return std::ssize(arrival.packet.bytes);
  }

  void options_changed() override {
    while (!errors_.empty() && !queues_errors(false) && !queues_errors(true)) pop_error();
  }

  /// A queued error sets POLLERR, but does not end a read.
  bool ends_wait(unsigned wanted) const override { return error != 0 || (events() & wanted) != 0; }

  unsigned events() const override {
    unsigned events = writable | POLLWRBAND | (error != 0 || !errors_.empty() ? POLLERR : 0);
    if (!inbox_.empty()) events |= readable;
    if (is_read_shut_) events |= readable | POLLRDHUP | (is_write_shut_ ? POLLHUP : 0);
    return events;
  }

  std::size_t unread() const override { return inbox_.empty() ? 0 : inbox_.front().packet.bytes.size(); }

  void take(const Packet& packet) override {
    if (packet.kind == Packet::Kind::Unreachable) {
      const bool is_ip6 = packet.from == Endpoint::ip6_loopback;
      if (!peer && !queues_errors(is_ip6)) return;
      error = ECONNREFUSED;
      if (is_ip6)
        queue_error(packet, {ECONNREFUSED, SO_EE_ORIGIN_ICMP6, ICMP6_DST_UNREACH, ICMP6_DST_UNREACH_NOPORT, 0, 0, {}});
      else queue_error(packet, {ECONNREFUSED, SO_EE_ORIGIN_ICMP, ICMP_DEST_UNREACH, ICMP_PORT_UNREACH, 0, 0, {}});
    } else if (reserve(packet)) {
      inbox_.push_back({packet, network.wall_time(), drops_});
    } else {
      ++drops_;
      return;
    }
    ++(error != 0 ? wakes : transfers.input);
  }

 private:
  struct Arrival {
    Packet packet;
    Duration time;
    std::uint32_t earlier_drops = 0;
  };
  struct QueuedError {
    Arrival arrival;
    sock_extended_err details;
  };

  bool wants(const Packet& packet) const override {
    return !peer || *peer == Endpoint::at(packet.from, packet.from_port);
  }

  /// Charges the packet to the receive buffer. Returns false if the buffer is full.
  bool reserve(const Packet& packet) {
    if (used_ > static_cast<std::size_t>(options->receive_buffer)) return false;
    used_ += cost_of(packet.bytes.size());
    return true;
  }

  SocketMessage message_of(const Arrival& arrival, std::size_t most) const {
    const Packet& packet = arrival.packet;
    SocketMessage message{.bytes = packet.bytes.substr(0, most),
                          .name = name_of(Endpoint::at(packet.from, packet.from_port), family),
                          .control = timestamp(arrival.time)};
    if (arrival.earlier_drops != 0 && options->get(SOL_SOCKET, SO_RXQ_OVFL) != 0)
      message.control.push_back(control_message(SOL_SOCKET, SO_RXQ_OVFL, arrival.earlier_drops));
    append_ip_control(network.kernel, *this, packet, message.control);
    return message;
  }

  void check_mtu(const Endpoint& to, std::size_t size) {
    const auto mtu = static_cast<std::uint32_t>(path_mtu(network.kernel, to));
    if (size + datagram_overhead(to.is_ip6) <= mtu) return;
    queue_error({.from = to.address, .from_port = to.port}, {EMSGSIZE, SO_EE_ORIGIN_LOCAL, 0, 0, 0, mtu, {}});
    throw Errno{EMSGSIZE};
  }

  bool queues_errors(bool is_ip6) const {
    return (is_ip6 ? options->get(IPPROTO_IPV6, IPV6_RECVERR) : options->get(IPPROTO_IP, IP_RECVERR)) != 0;
  }

  void queue_error(const Packet& packet, const sock_extended_err& details) {
    if (!queues_errors(packet.from == Endpoint::ip6_loopback) || !reserve(packet)) return;
    errors_.push_back({{packet, network.wall_time()}, details});
    ++wakes;
  }

  QueuedError pop_error() {
    QueuedError first = std::move(errors_.front());
    errors_.pop_front();
    used_ -= cost_of(first.arrival.packet.bytes.size());
    return first;
  }

  std::deque<Arrival> inbox_;
  std::deque<QueuedError> errors_;  ///< for MSG_ERRQUEUE
  std::uint32_t drops_ = 0;
  std::size_t used_ = 0;
  bool is_read_shut_ = false, is_write_shut_ = false;
};

}  // namespace

std::shared_ptr<Socket> make_udp_socket(Network::Parts& network, int family) {
  return std::make_shared<UdpSocket>(network, family);
}

}  // namespace faultline::kernel
