// getsockopt and setsockopt. An option that is neither here nor in net/option_table.cpp is unsupported.
#include <netinet/ip.h>
#include <netinet/tcp.h>

#include "kernel/calls/call.hpp"
#include "kernel/core/constant_names.hpp"
#include "kernel/net/interfaces.hpp"
#include "kernel/net/option_table.hpp"

namespace faultline::kernel {
namespace {

constexpr int least_receive_buffer = 2304;        // SOCK_MIN_RCVBUF
constexpr int least_tcp_mss = 88;                 // TCP_MIN_MSS
constexpr std::size_t congestion_name_size = 16;  // TCP_CA_NAME_MAX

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
    const bool is_set = level_ == SOL_SOCKET ? set_socket_option() : set_protocol_option();
    if (!is_set) set_number();
    if (is(IPPROTO_TCP, TCP_NODELAY) && options_.get(level_, number_) != 0) socket_->push();
    if (is(IPPROTO_TCP, TCP_CORK) && options_.is_corked == 0) socket_->push();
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
    if (!is_probed_option(level_, number_)) call_.lacks("with the option " + name_of_socket_option(level_, number_));
    throw Errno{ENOPROTOOPT};
  }

  const NumberOption& listed() const {
    if (const NumberOption* option = find_number_option(level_, number_)) return *option;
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
      case SO_COOKIE:
        return text(socket_->cookie());
      case SO_TIMESTAMP:
      case SO_TIMESTAMPNS:
        return text<int>(options_.timestamp_type == number_);
      case SO_BINDTOIFINDEX:
        return text(options_.bound_interface);
      case SO_BINDTODEVICE:
        return bound_interface_name();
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

  std::string bound_interface_name() const {
    if (options_.bound_interface == 0) return {};
    if (call_.tracee.get<int>(call_.args[4]) < IFNAMSIZ) throw Errno{EINVAL};
    for (const NetworkInterface& link : interfaces_of(call_.kernel))
      if (link.index == options_.bound_interface) return link.name + '\0';
    throw Errno{ENODEV};
  }

  std::string value_now() const {
    if (const auto value = level_ == SOL_SOCKET ? socket_value() : std::nullopt) return *value;
    if (is(IPPROTO_IP, IP_OPTIONS)) return {};
    if (is(IPPROTO_TCP, TCP_CONGESTION)) return std::string("reno").append(congestion_name_size - 4, '\0');
    if (is(IPPROTO_TCP, TCP_INFO)) {
      auto info = value_in<tcp_info>(std::string(sizeof(tcp_info), '\0'));
      socket_->describe_tcp(info);
      return text(info);
    }
    if (is(IPPROTO_IP, IP_MTU) || is(IPPROTO_IPV6, IPV6_MTU))
      return text(path_mtu(call_.kernel, endpoint_of(socket_->peer_name(), socket_->family)));
    if (const FixedOption* fixed = find_fixed_option(level_, number_)) return text(fixed->value);
    return text(options_.get(level_, listed().number));
  }

  template <class T> T given() const {
    if (call_.integer(4) < static_cast<int>(sizeof(T))) throw Errno{EINVAL};
    return call_.tracee.get<T>(call_.args[3]);
  }

  std::string given_name(std::size_t capacity) const {
    const std::string name = call_.tracee.read(call_.args[3], std::min<std::size_t>(call_.integer(4), capacity - 1));
    return name.substr(0, name.find('\0'));
  }

  int given_interface() const {
    if (number_ == SO_BINDTOIFINDEX) return given<int>();
    const std::string name = given_name(IFNAMSIZ);
    if (name.empty()) return 0;
    for (const NetworkInterface& link : interfaces_of(call_.kernel))
      if (link.name == name) return link.index;
    throw Errno{ENODEV};
  }

  /// Changing or removing the binding needs CAP_NET_RAW.
  void bind_to_interface(int index) {
    if (options_.bound_interface != 0) throw Errno{EPERM};
    if (index < 0) throw Errno{EINVAL};
    options_.bound_interface = index;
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
        options_.receive_buffer = given_buffer(least_receive_buffer);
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
      case SO_TIMESTAMP:
      case SO_TIMESTAMPNS:
        options_.timestamp_type = given<int>() != 0 ? number_ : 0;
        return true;
      case SO_BINDTODEVICE:
      case SO_BINDTOIFINDEX:
        bind_to_interface(given_interface());
        return true;
      case SO_SNDBUFFORCE:
      case SO_RCVBUFFORCE:
      case SO_MARK:
        throw Errno{EPERM};
      case SO_ERROR:
      case SO_TYPE:
      case SO_DOMAIN:
      case SO_PROTOCOL:
      case SO_ACCEPTCONN:
      case SO_COOKIE:
      case SO_PEERCRED:
      case SO_SNDLOWAT:
        throw Errno{ENOPROTOOPT};
      default:
        return false;
    }
  }

  /// Returns false if the option is an int, or if its value is unsupported.
  bool set_protocol_option() const {
    if (is(IPPROTO_IP, IP_MTU) || is(IPPROTO_TCP, TCP_INFO)) throw Errno{ENOPROTOOPT};
    if (is(IPPROTO_IP, IP_OPTIONS)) return call_.integer(4) == 0;
    return is(IPPROTO_TCP, TCP_CONGESTION) && given_name(congestion_name_size) == "reno";
  }

  int given_number() const {
    const bool is_byte = level_ == IPPROTO_IP && call_.integer(4) < static_cast<int>(sizeof(int));
    return is_byte ? given<unsigned char>() : given<int>();
  }

  /// Applies the rules of Linux that a range cannot express.
  int adjusted(const NumberOption& option, int value) const {
    const bool is_tcp = socket_->protocol == IPPROTO_TCP;
    const int ecn_bits = is_tcp ? IPTOS_ECN_MASK : 0;  // TCP controls them itself
    if (is(IPPROTO_IP, IP_TOS)) return value & UINT8_MAX & ~ecn_bits;
    if (is(IPPROTO_IPV6, IPV6_TCLASS) && value > 0) return value & ~ecn_bits;
    if (is(IPPROTO_IP, IP_TTL) && value == 0) throw Errno{EINVAL};
    if (is(IPPROTO_TCP, TCP_MAXSEG) && value != 0 && value < least_tcp_mss) throw Errno{EINVAL};
    if (is(IPPROTO_TCP, TCP_WINDOW_CLAMP) && value != 0) return std::max(value, least_receive_buffer / 2);
    if (is(IPPROTO_TCP, TCP_LINGER2)) return value == 0 ? option.usual : std::clamp(value, -1, option.most);
    if (is(SOL_SOCKET, SO_PRIORITY) && (value < option.least || value > option.most)) throw Errno{EPERM};
    if (is(SOL_SOCKET, SO_RCVLOWAT)) return value < 0 ? INT_MAX : std::max(value, 1);
    return value;
  }

  void set_number() {
    if (const FixedOption* fixed = find_fixed_option(level_, number_)) {
      if (given_number() == fixed->value) return;
      if (fixed->error != 0) throw Errno{fixed->error};
    }
    if (socket_->family == AF_NETLINK && is(SOL_SOCKET, SO_PASSCRED)) lack();
    const NumberOption& option = listed();
    int value = adjusted(option, given_number());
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

}  // namespace faultline::kernel
