// The interfaces lo and eth0, as netlink and ioctl show them.
#include "kernel/net/interfaces.hpp"

#include <linux/ethtool.h>
#include <linux/rtnetlink.h>
#include <linux/sockios.h>
#include <net/if_arp.h>
#include <sys/ioctl.h>

#include <cstring>

#include "kernel/calls/call.hpp"
#include "kernel/core/constant_names.hpp"
#include "kernel/net/parts.hpp"

namespace faultline::kernel {
namespace {

std::string netlink_attribute(std::uint16_t type, std::string_view value) {
  std::string bytes(bytes_of(rtattr{static_cast<std::uint16_t>(RTA_LENGTH(value.size())), type}));
  bytes += value;
  bytes.resize(RTA_ALIGN(bytes.size()));
  return bytes;
}

std::string netlink_link(const NetworkInterface& link) {
  constexpr unsigned lower_up = 1 << 16;
  return std::string(bytes_of(ifinfomsg{AF_UNSPEC, 0, link.hardware, link.index, link.flags | lower_up, 0})) +
         netlink_attribute(IFLA_IFNAME, link.name + '\0') + netlink_attribute(IFLA_MTU, bytes_of(link.mtu)) +
         netlink_attribute(IFLA_ADDRESS, link.hardware_address()) +
         netlink_attribute(IFLA_BROADCAST, std::string(6, link.is_loopback() ? '\0' : '\xff'));
}

std::string netlink_ip4_address(const NetworkInterface& link) {
  const std::uint8_t scope = link.is_loopback() ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE;
  const std::string address(bytes_of(htonl(link.address)));
  return std::string(bytes_of(ifaddrmsg{AF_INET, link.prefix, IFA_F_PERMANENT, scope, unsigned(link.index)})) +
         netlink_attribute(IFA_ADDRESS, address) + netlink_attribute(IFA_LOCAL, address) +
         (link.is_loopback() ? "" : netlink_attribute(IFA_BROADCAST, bytes_of(htonl(link.broadcast())))) +
         netlink_attribute(IFA_LABEL, link.name + '\0');
}

std::string netlink_ip6_address() {
  return std::string(bytes_of(ifaddrmsg{AF_INET6, 128, IFA_F_PERMANENT, RT_SCOPE_HOST, 1})) +
         netlink_attribute(IFA_ADDRESS, bytes_of(in6addr_loopback));
}

/// The only route. There is no default one, because only machines can be reached.
std::string netlink_route(const NetworkInterface& link) {
  const rtmsg route{AF_INET, link.prefix, 0, 0, RT_TABLE_MAIN, RTPROT_KERNEL, RT_SCOPE_LINK, RTN_UNICAST, 0};
  return std::string(bytes_of(route)) + netlink_attribute(RTA_DST, bytes_of(htonl(link.address & link.mask()))) +
         netlink_attribute(RTA_PREFSRC, bytes_of(htonl(link.address))) +
         netlink_attribute(RTA_OIF, bytes_of(link.index));
}

/// Interfaces never change, so the groups that it has joined get no message.
class NetlinkSocket : public Socket {
 public:
  NetlinkSocket(Network::Parts& network, int type, int process)
      : Socket(network, AF_NETLINK, type, NETLINK_ROUTE),
        process_(process) {}

  void bind(Process&, std::string_view name) override {
    if (name.size() < sizeof own_ || family_of(name) != AF_NETLINK) throw Errno{EINVAL};
    const auto wanted = value_in<sockaddr_nl>(name);
    own_ = {AF_NETLINK, 0, wanted.nl_pid != 0 ? wanted.nl_pid : process_, wanted.nl_groups};
  }

  long connect(Call&, std::string_view name) override { return family_of(name) == AF_NETLINK ? 0 : -EINVAL; }
  std::string own_name() const override { return std::string(bytes_of(own_)); }
  std::string peer_name() const override { return std::string(bytes_of(sockaddr_nl{AF_NETLINK, 0, 0, 0})); }
  unsigned events() const override { return writable | POLLWRBAND | (inbox_.empty() ? 0 : readable); }

  long send(const SocketMessage& message, Process*) override {
    if (inbox_.size() > 256) return -ENOBUFS;
    if (own_.nl_pid == 0) own_.nl_pid = process_;
    for (std::string_view rest = message.bytes; rest.size() >= sizeof(nlmsghdr);) {
      const auto request = value_in<nlmsghdr>(rest);
      if (request.nlmsg_len < sizeof request || request.nlmsg_len > rest.size()) break;
      answer(request, value_in<std::uint8_t>(rest.substr(sizeof request)));
      rest.remove_prefix(std::min<std::size_t>(NLMSG_ALIGN(request.nlmsg_len), rest.size()));
    }
    return static_cast<long>(message.bytes.size());
  }

  long receive(SocketMessage& message, std::size_t most, bool peeks) override {
    if (inbox_.empty()) return -EAGAIN;
    const std::size_t size = inbox_.front().size();
    message = {inbox_.front().substr(0, most), peer_name()};
    if (!peeks) inbox_.pop_front();
    return static_cast<long>(size);
  }

 private:
  void answer(const nlmsghdr& request, int wanted_family) {
    const auto part = [&](std::uint16_t kind, std::string_view body) {
      const std::uint16_t more = kind == NLMSG_ERROR ? 0 : NLM_F_MULTI;
      const nlmsghdr header{static_cast<std::uint32_t>(NLMSG_LENGTH(body.size())), kind, more, request.nlmsg_seq,
                            own_.nl_pid};
      return std::string(bytes_of(header)).append(body);
    };
    ++wakes;
    const bool wants_links = request.nlmsg_type == RTM_GETLINK, wants_addresses = request.nlmsg_type == RTM_GETADDR,
               wants_routes = request.nlmsg_type == RTM_GETROUTE;
    if ((request.nlmsg_flags & NLM_F_DUMP) == 0 || !(wants_links || wants_addresses || wants_routes)) {
      network.kernel.note_gap("a program sent the request " + name_of_netlink_request(request.nlmsg_type) +
                              " of netlink, which Faultline lacks");
      return inbox_.push_back(part(NLMSG_ERROR, bytes_of(nlmsgerr{-EOPNOTSUPP, request})));
    }
    std::string parts;
    for (const NetworkInterface& link : interfaces_of(network.kernel)) {
      if (wants_links) parts += part(RTM_NEWLINK, netlink_link(link));
      if (wanted_family == AF_INET6) continue;
      if (wants_addresses) parts += part(RTM_NEWADDR, netlink_ip4_address(link));
      if (wants_routes && !link.is_loopback()) parts += part(RTM_NEWROUTE, netlink_route(link));
    }
    if (wants_addresses && wanted_family != AF_INET) parts += part(RTM_NEWADDR, netlink_ip6_address());
    if (!parts.empty()) inbox_.push_back(parts);
    inbox_.push_back(part(NLMSG_DONE, bytes_of(0)));
  }

  const std::uint32_t process_;
  sockaddr_nl own_{AF_NETLINK, 0, 0, 0};
  std::deque<std::string> inbox_;
};

sockaddr interface_address(std::uint32_t address) { return value_in<sockaddr>(name_of({address}, AF_INET)); }

long list_interfaces(const Call& call, Address argument) {
  const auto list = call.tracee.get<ifconf>(argument);
  const auto buffer = reinterpret_cast<Address>(list.ifc_buf);
  std::string entries;
  for (const NetworkInterface& link : interfaces_of(call.kernel)) {
    if (buffer != 0 && static_cast<int>(entries.size() + sizeof(ifreq)) > list.ifc_len) break;
    auto entry = value_in<ifreq>(link.name + std::string(sizeof(ifreq), '\0'));
    entry.ifr_addr = interface_address(link.address);
    entries += bytes_of(entry);
  }
  if (buffer != 0) call.tracee.write(buffer, entries);
  call.tracee.put(argument, static_cast<int>(entries.size()));
  return 0;
}

/// Returns false if the request is unknown.
bool describe_interface(const NetworkInterface& link, unsigned long request, ifreq& entry) {
  switch (request) {
    case SIOCGIFNAME:
      std::memcpy(entry.ifr_name, link.name.c_str(), link.name.size() + 1);
      return true;
    case SIOCGIFINDEX:
      entry.ifr_ifindex = link.index;
      return true;
    case SIOCGIFFLAGS:
      entry.ifr_flags = static_cast<short>(link.flags);
      return true;
    case SIOCGIFADDR:
    case SIOCGIFDSTADDR:
      entry.ifr_addr = interface_address(link.address);
      return true;
    case SIOCGIFNETMASK:
      entry.ifr_addr = interface_address(link.mask());
      return true;
    case SIOCGIFBRDADDR:
      entry.ifr_addr = interface_address(link.broadcast());
      return true;
    case SIOCGIFMTU:
      entry.ifr_mtu = link.mtu;
      return true;
    case SIOCGIFMETRIC:
      entry.ifr_metric = 0;
      return true;
    case SIOCGIFMAP:
      std::memset(&entry.ifr_map, 0, sizeof entry.ifr_map);
      return true;
    case SIOCGIFTXQLEN:
      entry.ifr_qlen = 1000;
      return true;
    case SIOCGIFHWADDR:
      entry.ifr_hwaddr = value_in<sockaddr>(std::string(bytes_of(link.hardware)) + link.hardware_address());
      return true;
    default:
      return false;
  }
}

/// Both interfaces behave like the loopback driver, which reports its link state but no speed or driver name.
long answer_ethtool(Call& call, Address request) {
  const auto command = call.tracee.get<std::uint32_t>(request);
  if (command == ETHTOOL_GSET || command == ETHTOOL_GLINKSETTINGS || command == ETHTOOL_GDRVINFO) return -EOPNOTSUPP;
  if (command != ETHTOOL_GLINK)
    return call.lacks("with the SIOCETHTOOL command " + std::to_string(command), EOPNOTSUPP);
  call.tracee.put(request, ethtool_value{command, 1});
  return 0;
}

}  // namespace

std::array<NetworkInterface, 2> interfaces_of(const Kernel& kernel) {
  constexpr unsigned works = IFF_UP | IFF_RUNNING;
  return {{{1, "lo", INADDR_LOOPBACK, 8, works | IFF_LOOPBACK, ARPHRD_LOOPBACK, 65536},
           {2, "eth0", kernel.setup.address, 16, works | IFF_BROADCAST | IFF_MULTICAST, ARPHRD_ETHER, 1500}}};
}

NetworkInterface interface_for(const Kernel& kernel, std::uint32_t address) {
  return interfaces_of(kernel)[Endpoint{address}.is_loopback() ? 0 : 1];
}

int path_mtu(const Kernel& kernel, const Endpoint& destination) {
  const int mtu =
      interface_for(kernel, destination.address == kernel.setup.address ? INADDR_LOOPBACK : destination.address).mtu;
  return destination.is_ip6 ? mtu : std::min(mtu, UINT16_MAX);
}

std::shared_ptr<Socket> make_netlink_socket(Network::Parts& network, int type, const Process& process) {
  return std::make_shared<NetlinkSocket>(network, type, process.id);
}

long control_interfaces(Call& call, unsigned long request, Address argument) {
  if (request == SIOCGIFCONF) return list_interfaces(call, argument);
  const auto interfaces = interfaces_of(call.kernel);
  if (ifreq unused{}; request != SIOCETHTOOL && !describe_interface(interfaces[0], request, unused))
    return call.lacks("with the request " + name_of_socket_request(request) + " for a socket", ENOTTY);
  auto entry = call.tracee.get<ifreq>(argument);
  for (const NetworkInterface& link : interfaces) {
    const bool is_meant = request == SIOCGIFNAME ? entry.ifr_ifindex == link.index
                                                 : std::strncmp(entry.ifr_name, link.name.c_str(), IFNAMSIZ) == 0;
    if (!is_meant) continue;
    if (request == SIOCETHTOOL) return answer_ethtool(call, reinterpret_cast<Address>(entry.ifr_data));
    describe_interface(link, request, entry);
    call.tracee.put(argument, entry);
    return 0;
  }
  return -ENODEV;
}

}  // namespace faultline::kernel
