// inet_socket.hpp: what the sockets of TCP and UDP have in common: addresses, ports and routes.
#pragma once
#include "kernel/net/parts.hpp"

namespace faultline::kernel {

inline constexpr unsigned first_ephemeral_port = 32768, ephemeral_ports = 28232;

class InetSocket : public Socket {
 public:
  InetSocket(Network::Parts&, int family, int type);
  ~InetSocket() override { leave_port(); }

  /// The socket that fits the packet best. Null if none wants it.
  static InetSocket* find_receiver(const Network::Parts::Ports&, const Packet&);
  virtual void take(const Packet&) = 0;
  const Endpoint& address() const { return own; }
  bool has_peer() const { return peer.has_value(); }
  virtual ListenerLoad load() const { return {}; }

  void bind(Process&, std::string_view name) override;
  std::string own_name() const override { return name_of(own, family); }
  bool has_port() const override { return is_in_table_; }

 protected:
  struct Route {
    std::uint32_t from;
    Endpoint to;
  };

  virtual bool wants(const Packet&) const = 0;
  /// These throw Errno.
  /// `is_probe`: programs connect a UDP socket to learn whether there is a route.
  Route route_to(std::string_view name, bool is_probe = false) const;
  /// Checks that the source address and the interface, unless its index is 0, can reach the destination.
  void check_route(const Route&, int interface) const;
  std::uint16_t pick_port(const std::function<bool(std::uint16_t)>& is_free, int error_if_none) const;
  /// Enters the table of ports. Port 0 stands for any free one.
  void take_port(Endpoint);
  void leave_port();
  /// Forgets the address and the port, but for what bind() has named.
  void forget_chosen_address();
  bool is_in_use(const Endpoint&, bool may_share) const;

  Endpoint own;
  std::optional<Endpoint> peer;  ///< of UDP

 private:
  /// Throws Errno unless IP_FREEBIND allows this address, which the machine does not have.
  void check_free_bind(const Endpoint&) const;

  Network::Parts::Ports& ports_;
  Endpoint named_;  ///< by bind()
  bool is_in_table_ = false;
};

}  // namespace faultline::kernel
