// A socket of UDP. A sender never waits, and a receiver whose buffer is full drops what arrives.
#include "nodes/linux/net/inet_socket.hpp"

namespace faultline::nodes::os {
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
    const Route route = route_to(name);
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
    const Route route = message.name.empty() ? Route{own.address, *peer} : route_to(message.name);
    if (!message.name.empty() && route.to.port == 0) return -EINVAL;
    if (message.bytes.size() > (route.to.is_ip6 ? 65527U : 65507U)) return -EMSGSIZE;
    if (error != 0) return -take_error();
    if (is_write_shut_) return -EPIPE;
    network.send({.kind = Packet::Kind::Datagram,
                  .from = route.from,
                  .to = route.to.address,
                  .from_port = own.port,
                  .to_port = route.to.port,
                  .bytes = message.bytes});
    network.deliver_local();
    return static_cast<long>(message.bytes.size());
  }

  long receive(SocketMessage& message, std::size_t most, bool peeks) override {
    if (error != 0) return -take_error();
    if (inbox_.empty()) return is_read_shut_ && !is_nonblocking() ? 0 : -EAGAIN;
    const std::size_t size = inbox_.front().bytes.size();
    message = {inbox_.front().bytes.substr(0, most), inbox_.front().name};
    if (!peeks) {
      used_ -= cost_of(size);
      inbox_.pop_front();
    }
    return static_cast<long>(size);
  }

  unsigned events() const override {
    unsigned events = writable | POLLWRBAND | (error != 0 ? POLLERR : 0);
    if (!inbox_.empty()) events |= readable;
    if (is_read_shut_) events |= readable | POLLRDHUP | (is_write_shut_ ? POLLHUP : 0);
    return events;
  }

  std::size_t unread() const override { return inbox_.empty() ? 0 : inbox_.front().bytes.size(); }

  void take(const Packet& packet) override {
    if (packet.kind == Packet::Kind::Unreachable) {
      if (!peer && !wants_all_errors()) return;
      error = ECONNREFUSED;
    } else {
      if (used_ > static_cast<std::size_t>(options->receive_buffer)) return;
      used_ += cost_of(packet.bytes.size());
      inbox_.push_back({packet.bytes, name_of(Endpoint::at(packet.from, packet.from_port), family)});
    }
    ++(error != 0 ? wakes : transfers.input);
  }

 private:
  bool wants(const Packet& packet) const override {
    return !peer || *peer == Endpoint::at(packet.from, packet.from_port);
  }

  bool wants_all_errors() const {
    const auto found = options->others.find(family == AF_INET ? std::pair<int, int>{IPPROTO_IP, IP_RECVERR}
                                                              : std::pair<int, int>{IPPROTO_IPV6, IPV6_RECVERR});
    return found != options->others.end() && found->second != 0;
  }

  std::deque<SocketMessage> inbox_;
  std::size_t used_ = 0;
  bool is_read_shut_ = false, is_write_shut_ = false;
};

}  // namespace

std::shared_ptr<Socket> make_udp_socket(Network::Parts& network, int family) {
  return std::make_shared<UdpSocket>(network, family);
}

}  // namespace faultline::nodes::os
