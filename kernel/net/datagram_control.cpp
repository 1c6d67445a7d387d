#include "kernel/net/datagram_control.hpp"

#include "kernel/core/constant_names.hpp"
#include "kernel/net/interfaces.hpp"

namespace faultline::kernel {
namespace {

template <class T> T control_value(const ControlMessage& message) {
  if (message.data.size() != sizeof(T)) throw Errno{EINVAL};
  return value_in<T>(message.data);
}

int control_number(const ControlMessage& message, int least, int most = UINT8_MAX) {
  const int value = control_value<int>(message);
  if (value < least || value > most) throw Errno{EINVAL};
  return value;
}

void apply_in6_pktinfo(const ControlMessage& message, bool is_ip6, SendParameters& out) {
  if (message.data.size() < sizeof(in6_pktinfo)) throw Errno{EINVAL};
  const auto info = value_in<in6_pktinfo>(message.data);
  const Endpoint source = endpoint_of(bytes_of(sockaddr_in6{AF_INET6, 0, 0, info.ipi6_addr, 0}), AF_INET6);
  if (source.is_ip6 != is_ip6) throw Errno{EINVAL};
  out.source = source.address;
  out.interface = static_cast<int>(info.ipi6_ifindex);
}

/// Returns false if the message is unsupported. Like Linux, it ignores the levels of other protocols.
bool apply_ip4_control(const ControlMessage& message, SendParameters& out) {
  if (message.level != IPPROTO_IP) return true;
  if (message.type == IP_PKTINFO) {
    const auto info = control_value<in_pktinfo>(message);
    out.source = endpoint_of(bytes_of(sockaddr_in{AF_INET, 0, info.ipi_spec_dst, {}}), AF_INET).address;
    out.interface = info.ipi_ifindex;
  } else if (message.type == IP_TTL) {
    out.header.ttl = control_number(message, 1);
  } else if (message.type == IP_TOS) {
    out.header.tos = message.data.size() == 1 ? control_value<std::uint8_t>(message) : control_number(message, 0);
  } else {
    return false;
  }
  return true;
}

/// The same for IPv6, where -1 selects the socket's value.
bool apply_ip6_control(const ControlMessage& message, SendParameters& out) {
  if (message.level != IPPROTO_IPV6) return true;
  if (message.type == IPV6_DONTFRAG) {
    out.may_fragment = control_number(message, 0, 1) == 0;
  } else if (message.type == IPV6_HOPLIMIT || message.type == IPV6_TCLASS) {
    const int value = control_number(message, -1);
    if (value != -1) (message.type == IPV6_HOPLIMIT ? out.header.ttl : out.header.tos) = value;
  } else {
    return false;
  }
  return true;
}

}  // namespace

SendParameters send_parameters(Kernel& kernel, const Socket& socket, bool is_ip6, const ControlMessages& control) {
  const auto option = [&](int of_ip4, int of_ip6) {
    return is_ip6 ? socket.options->get(IPPROTO_IPV6, of_ip6) : socket.options->get(IPPROTO_IP, of_ip4);
  };
  SendParameters out{.header = {option(IP_TTL, IPV6_UNICAST_HOPS), option(IP_TOS, IPV6_TCLASS)},
                     .may_fragment = !is_ip6 || socket.options->get(IPPROTO_IPV6, IPV6_DONTFRAG) == 0};
  const auto apply = is_ip6 ? apply_ip6_control : apply_ip4_control;
  for (const ControlMessage& message : control) {
    if (socket.family == AF_INET6 && message.level == IPPROTO_IPV6 && message.type == IPV6_PKTINFO) {
      apply_in6_pktinfo(message, is_ip6, out);
    } else if (message.level == IPPROTO_UDP || !apply(message, out)) {
      kernel.note_gap("a program sent the control message " + name_of_control_message(message.level, message.type) +
                      ", which Faultline lacks");
      throw Errno{EINVAL};
    }
  }
  const int discovery = option(IP_MTU_DISCOVER, IPV6_MTU_DISCOVER);  // both protocols use the same values
  if (discovery >= IP_PMTUDISC_DO && discovery != IP_PMTUDISC_OMIT) out.may_fragment = false;
  return out;
}

void append_ip_control(const Kernel& kernel, const Socket& socket, const Packet& packet, ControlMessages& out) {
  const auto append = [&](int level, int option, int type, const auto& value) {
    if (socket.options->get(level, option) != 0) out.push_back(control_message(level, type, value));
  };
  const Endpoint to = Endpoint::at(packet.to, packet.to_port);
  const IpHeader header = IpHeader::of(packet);
  const int interface = interface_for(kernel, packet.to).index;
  const auto ip6 = value_in<sockaddr_in6>(name_of(to, AF_INET6));
  append(IPPROTO_IPV6, IPV6_RECVPKTINFO, IPV6_PKTINFO, in6_pktinfo{ip6.sin6_addr, static_cast<unsigned>(interface)});
  if (to.is_ip6) {
    append(IPPROTO_IPV6, IPV6_RECVHOPLIMIT, IPV6_HOPLIMIT, header.ttl);
    append(IPPROTO_IPV6, IPV6_RECVTCLASS, IPV6_TCLASS, header.tos);
    append(IPPROTO_IPV6, IPV6_RECVORIGDSTADDR, IPV6_ORIGDSTADDR, ip6);
    return;
  }
  const auto ip4 = value_in<sockaddr_in>(name_of(to, AF_INET));
  append(IPPROTO_IP, IP_PKTINFO, IP_PKTINFO, in_pktinfo{interface, ip4.sin_addr, ip4.sin_addr});
  append(IPPROTO_IP, IP_RECVTTL, IP_TTL, header.ttl);
  append(IPPROTO_IP, IP_RECVTOS, IP_TOS, static_cast<std::uint8_t>(header.tos));
  append(IPPROTO_IP, IP_RECVORIGDSTADDR, IP_ORIGDSTADDR, ip4);
}

}  // namespace faultline::kernel
