// getsockopt and setsockopt. An option that is not listed here is a gap.
#include <linux/netlink.h>
#include <netinet/tcp.h>
#include <netinet/udp.h>

#include "nodes/linux/calls/call.hpp"
#include "nodes/linux/kernel/constant_names.hpp"
#include "nodes/linux/net/socket.hpp"

namespace faultline::nodes::os {
namespace {

/// An option whose value is an int.
struct NumberOption {
  int level, number;
  int SocketOptions::* field = nullptr;  ///< null if it changes nothing in the simulation
  int least = 0, most = 0;               ///< both 0: it is on or off
  int usual = 0;                         ///< if there is no field
};

constexpr auto number_options = std::to_array<NumberOption>({
    {SOL_SOCKET, SO_REUSEADDR, &SocketOptions::reuses_address},
    {SOL_SOCKET, SO_REUSEPORT, &SocketOptions::reuses_port},
    {SOL_SOCKET, SO_KEEPALIVE, &SocketOptions::keeps_alive},
    {SOL_SOCKET, SO_BROADCAST, &SocketOptions::may_broadcast},
    {SOL_SOCKET, SO_OOBINLINE},
    {SOL_SOCKET, SO_DONTROUTE},
    {SOL_SOCKET, SO_PRIORITY, nullptr, 0, 6},
    {IPPROTO_TCP, TCP_KEEPIDLE, &SocketOptions::keepalive_idle, 1, 32767},
    {IPPROTO_TCP, TCP_KEEPINTVL, &SocketOptions::keepalive_interval, 1, 32767},
    {IPPROTO_TCP, TCP_KEEPCNT, &SocketOptions::keepalive_count, 1, 127},
    {IPPROTO_TCP, TCP_SYNCNT, &SocketOptions::syn_retries, 1, 127},
    {IPPROTO_TCP, TCP_USER_TIMEOUT, &SocketOptions::user_timeout, 0, INT_MAX},
    {IPPROTO_TCP, TCP_NODELAY},
    {IPPROTO_TCP, TCP_CORK},
    {IPPROTO_TCP, TCP_QUICKACK, nullptr, 0, 0, 1},
    {IPPROTO_TCP, TCP_MAXSEG, nullptr, 0, 32767, 1460},
    {IPPROTO_TCP, TCP_DEFER_ACCEPT, &SocketOptions::defer_accept, INT_MIN, INT_MAX},
    {IPPROTO_TCP, TCP_FASTOPEN, nullptr, 0, INT_MAX},
    {IPPROTO_TCP, TCP_FASTOPEN_CONNECT},
    {IPPROTO_TCP, TCP_NOTSENT_LOWAT, nullptr, INT_MIN, INT_MAX},
    {IPPROTO_IP, IP_TOS, nullptr, INT_MIN, INT_MAX},
    {IPPROTO_IP, IP_TTL, nullptr, -1, 255, 64},
    {IPPROTO_IP, IP_MTU_DISCOVER, nullptr, 0, 5, IP_PMTUDISC_WANT},
    {IPPROTO_IP, IP_RECVERR},
    {IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT},
    {IPPROTO_IP, IP_MULTICAST_TTL, nullptr, -1, 255, 1},
    {IPPROTO_IP, IP_MULTICAST_LOOP, nullptr, 0, 0, 1},
    {IPPROTO_IP, IP_MULTICAST_ALL, nullptr, 0, 0, 1},
    {IPPROTO_IPV6, IPV6_V6ONLY, &SocketOptions::is_ip6_only},
    {IPPROTO_IPV6, IPV6_TCLASS, nullptr, -1, 255},
    {IPPROTO_IPV6, IPV6_UNICAST_HOPS, nullptr, -1, 255, 64},
    {IPPROTO_IPV6, IPV6_MTU_DISCOVER, nullptr, 0, 5, IPV6_PMTUDISC_WANT},
    {IPPROTO_IPV6, IPV6_RECVERR},
    {IPPROTO_IPV6, IPV6_MULTICAST_HOPS, nullptr, -1, 255, 1},
    {IPPROTO_IPV6, IPV6_MULTICAST_LOOP, nullptr, 0, 0, 1},
    {IPPROTO_IPV6, IPV6_MULTICAST_ALL, nullptr, 0, 0, 1},
});

/// One call of getsockopt or setsockopt.
class OptionCall {
 public:
  explicit OptionCall(Call& call)
      : call_(call),
        socket_(socket_of(call)),
        options_(*socket_->options),
        level_(call.integer(1)),
        number_(call.integer(2)) {}

  long get() {
    const int room = call_.tracee.get<int>(call_.args[4]);
    if (room < 0) return -EINVAL;
    check_level(socket_->family == AF_INET ? EOPNOTSUPP : ENOPROTOOPT);
    const std::string value = value_now().substr(0, room);
    if (!value.empty()) call_.tracee.write(call_.args[3], value);
    if (room != static_cast<int>(value.size())) call_.tracee.put(call_.args[4], static_cast<int>(value.size()));
    return 0;
  }

  long set() {
    if (call_.integer(4) < 0) return -EINVAL;
    check_level(ENOPROTOOPT);
    if (level_ != SOL_SOCKET || !set_socket_option()) set_number();
    socket_->options_changed();
    return 0;
  }

 private:
  template <class T> static std::string text(const T& value) { return std::string(bytes_of(value)); }
  bool is(int level, int number) const { return level_ == level && number_ == number; }
  bool is_inet() const { return socket_->family == AF_INET || socket_->family == AF_INET6; }

  void check_level(int error) const {
    if (level_ == SOL_SOCKET) return;
    if (socket_->family == AF_UNIX) throw Errno{EOPNOTSUPP};
    const bool has_level =
        level_ == IPPROTO_IP || level_ == socket_->protocol || (level_ == IPPROTO_IPV6 && socket_->family == AF_INET6);
    if (is_inet() ? !has_level : level_ != SOL_NETLINK) throw Errno{error};
  }

  [[noreturn]] void lack() const {
    // Programs probe these, because they only save time or explain errors, and old kernels lack them.
    const bool is_probed = is(SOL_SOCKET, SO_ZEROCOPY) || is(IPPROTO_TCP, TCP_INQ) || is(IPPROTO_UDP, UDP_SEGMENT) ||
                           is(IPPROTO_UDP, UDP_GRO) || is(SOL_NETLINK, NETLINK_EXT_ACK) ||
                           is(SOL_NETLINK, NETLINK_GET_STRICT_CHK);
    if (!is_probed) call_.lacks("with the option " + name_of_socket_option(level_, number_));
    throw Errno{ENOPROTOOPT};
  }

  const NumberOption& listed() const {
    for (const NumberOption& option : number_options)
      if (is(option.level, option.number)) return option;
    lack();
  }

  std::optional<Duration>& timeout() const {
    return number_ == SO_RCVTIMEO ? socket_->receive_timeout : socket_->send_timeout;
  }

  std::optional<std::string> socket_value() const {
    switch (number_) {
      case SO_ERROR:
        return text(socket_->take_error());
      case SO_TYPE:
        return text(socket_->type);
      case SO_DOMAIN:
        return text(socket_->family);
      case SO_PROTOCOL:
        return text(socket_->protocol);
      case SO_ACCEPTCONN:
        return text<int>(socket_->is_listening());
      case SO_PEERCRED:
        return text(socket_->peer_credentials());
      case SO_SNDBUF:
        return text(options_.send_buffer);
      case SO_RCVBUF:
        return text(options_.receive_buffer);
      case SO_LINGER:
        return text(options_.lingers);
      case SO_INCOMING_NAPI_ID:
      case SO_MARK:
        return text(0);
      case SO_RCVLOWAT:
      case SO_SNDLOWAT:
        return text(1);
      case SO_RCVTIMEO:
      case SO_SNDTIMEO: {
        const Duration time = timeout().value_or(0s);
        return text(timeval{time / 1s, time % 1s / 1us});
      }
      default:
        return std::nullopt;
    }
  }

  std::string value_now() const {
    if (const auto value = level_ == SOL_SOCKET ? socket_value() : std::nullopt) return *value;
    if (is(IPPROTO_IP, IP_OPTIONS)) return {};
    if (is(IPPROTO_TCP, TCP_CONGESTION)) return "reno" + std::string(12, '\0');
    if (is(IPPROTO_TCP, TCP_INFO)) {
      auto info = value_in<tcp_info>(std::string(sizeof(tcp_info), '\0'));
      socket_->describe_tcp(info);
      return text(info);
    }
    const NumberOption& option = listed();
    if (option.field) return text(options_.*option.field);
    const auto found = options_.others.find({level_, number_});
    return text(found == options_.others.end() ? option.usual : found->second);
  }

  template <class T> T given() const {
    if (call_.integer(4) < static_cast<int>(sizeof(T))) throw Errno{EINVAL};
    return call_.tracee.get<T>(call_.args[3]);
  }

  /// Linux doubles the size, to have room for its own structures.
  int given_buffer(int least) const {
    return std::max(least, 2 * static_cast<int>(std::min<unsigned>(given<unsigned>(), SocketOptions::usual_buffer)));
  }

  void set_timeout() const {
    const auto time = given<timeval>();
    if (time.tv_usec < 0 || time.tv_usec >= 1'000'000) throw Errno{EDOM};
    if (time.tv_sec == 0 && time.tv_usec == 0) timeout().reset();
    else timeout() = time.tv_sec < 0 ? 0s : to_duration({time.tv_sec, time.tv_usec * 1000});
  }

  /// Returns false if it is none of these.
  bool set_socket_option() {
    switch (number_) {
      case SO_SNDBUF:
        options_.send_buffer = given_buffer(4608);
        options_.is_send_buffer_fixed = true;
        return true;
      case SO_RCVBUF:
        options_.receive_buffer = given_buffer(2304);
        options_.is_receive_buffer_fixed = true;
        return true;
      case SO_LINGER: {
        const auto wanted = given<linger>();
        options_.lingers = wanted.l_onoff != 0 ? linger{1, wanted.l_linger} : linger{0, options_.lingers.l_linger};
        return true;
      }
      case SO_RCVTIMEO:
      case SO_SNDTIMEO:
        set_timeout();
        return true;
      case SO_RCVLOWAT:
        return given<unsigned>() <= 1;
      case SO_SNDBUFFORCE:
      case SO_RCVBUFFORCE:
      case SO_MARK:
        throw Errno{EPERM};
      case SO_ERROR:
      case SO_TYPE:
      case SO_DOMAIN:
      case SO_PROTOCOL:
      case SO_ACCEPTCONN:
      case SO_PEERCRED:
      case SO_SNDLOWAT:
        throw Errno{ENOPROTOOPT};
      default:
        return false;
    }
  }

  void set_number() {
    const NumberOption& option = listed();
    const bool is_byte = level_ == IPPROTO_IP && call_.integer(4) < static_cast<int>(sizeof(int));
    int value = is_byte ? given<unsigned char>() : given<int>();
    if (option.least == option.most) value = value != 0 ? 1 : 0;
    else if (value < option.least || value > option.most) throw Errno{EINVAL};
    if (value == -1 && option.least == -1) value = option.usual;
    if (is(IPPROTO_IPV6, IPV6_V6ONLY) && socket_->has_port()) throw Errno{EINVAL};
    (option.field ? options_.*option.field : options_.others[{level_, number_}]) = value;
  }

  Call& call_;
  const std::shared_ptr<Socket> socket_;
  SocketOptions& options_;
  const int level_, number_;
};

}  // namespace

Handlers socket_options_calls() {
  return {{SYS_getsockopt, [](Call& call) { return OptionCall(call).get(); }},
          {SYS_setsockopt, [](Call& call) { return OptionCall(call).set(); }}};
}

}  // namespace faultline::nodes::os
