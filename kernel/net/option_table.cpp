// Ranges and defaults are those of socket(7), ip(7), ipv6(7) and tcp(7).
#include "kernel/net/option_table.hpp"

#include <linux/netlink.h>
#include <netinet/tcp.h>
#include <netinet/udp.h>

#include <climits>

#include "kernel/net/datagram_control.hpp"

namespace faultline::kernel {
namespace {

constexpr NumberOption number_options[] = {
    {SOL_SOCKET, SO_REUSEADDR, &SocketOptions::reuses_address},
    {SOL_SOCKET, SO_REUSEPORT, &SocketOptions::reuses_port},
    {SOL_SOCKET, SO_KEEPALIVE, &SocketOptions::keeps_alive},
    {SOL_SOCKET, SO_BROADCAST, &SocketOptions::may_broadcast},
    {SOL_SOCKET, SO_RCVLOWAT, &SocketOptions::receive_lowat, 1, INT_MAX},
    {SOL_SOCKET, SO_PASSCRED},
    {SOL_SOCKET, SO_RXQ_OVFL},
    {IPPROTO_TCP, TCP_KEEPIDLE, &SocketOptions::keepalive_idle, 1, 32767},
    {IPPROTO_TCP, TCP_KEEPINTVL, &SocketOptions::keepalive_interval, 1, 32767},
    {IPPROTO_TCP, TCP_KEEPCNT, &SocketOptions::keepalive_count, 1, 127},
    {IPPROTO_TCP, TCP_SYNCNT, &SocketOptions::syn_retries, 1, 127},
    {IPPROTO_TCP, TCP_USER_TIMEOUT, &SocketOptions::user_timeout, 0, INT_MAX},
    {IPPROTO_TCP, TCP_DEFER_ACCEPT, &SocketOptions::defer_accept, INT_MIN, INT_MAX},
    {IPPROTO_TCP, TCP_CORK, &SocketOptions::is_corked},
    {IPPROTO_TCP, TCP_NOTSENT_LOWAT, &SocketOptions::notsent_lowat, INT_MIN, INT_MAX},
    {IPPROTO_TCP, TCP_WINDOW_CLAMP, &SocketOptions::window_clamp, 0, INT_MAX},
    {IPPROTO_TCP, TCP_LINGER2, nullptr, INT_MIN, 120, 60},
    {IPPROTO_IP, IP_TOS, nullptr, 0, 255},
    {IPPROTO_IP, IP_TTL, nullptr, -1, 255, IpHeader::default_ttl},
    {IPPROTO_IP, IP_MTU_DISCOVER, nullptr, 0, 5, IP_PMTUDISC_WANT},
    {IPPROTO_IP, IP_PKTINFO},
    {IPPROTO_IP, IP_RECVTTL},
    {IPPROTO_IP, IP_RECVTOS},
    {IPPROTO_IP, IP_RECVORIGDSTADDR},
    {IPPROTO_IP, IP_RECVERR},
    {IPPROTO_IP, IP_FREEBIND},
    {IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT},
    {IPPROTO_IPV6, IPV6_V6ONLY, &SocketOptions::is_ip6_only},
    {IPPROTO_IPV6, IPV6_TCLASS, nullptr, -1, 255},
    {IPPROTO_IPV6, IPV6_UNICAST_HOPS, nullptr, -1, 255, IpHeader::default_ttl},
    {IPPROTO_IPV6, IPV6_MTU_DISCOVER, nullptr, 0, 5, IPV6_PMTUDISC_WANT},
    {IPPROTO_IPV6, IPV6_DONTFRAG},
    {IPPROTO_IPV6, IPV6_RECVPKTINFO},
    {IPPROTO_IPV6, IPV6_RECVHOPLIMIT},
    {IPPROTO_IPV6, IPV6_RECVTCLASS},
    {IPPROTO_IPV6, IPV6_RECVORIGDSTADDR},
    {IPPROTO_IPV6, IPV6_RECVERR},
    {IPPROTO_IPV6, IPV6_FREEBIND},

    // These only tune performance. Their values are stored, and do not change the simulated timing.
    {SOL_SOCKET, SO_PRIORITY, nullptr, 0, 6},
    {IPPROTO_TCP, TCP_NODELAY},
    {IPPROTO_TCP, TCP_QUICKACK, nullptr, 0, 0, 1},
    {IPPROTO_TCP, TCP_MAXSEG, nullptr, 0, 32767, 1460},
    {IPPROTO_TCP, TCP_FASTOPEN, nullptr, 0, INT_MAX},
    {IPPROTO_TCP, TCP_FASTOPEN_CONNECT},

    // These apply to traffic that cannot occur. There is no gateway, and an attempt to send urgent data, multicast,
    // IP options or extension headers is reported as unsupported.
    {SOL_SOCKET, SO_DONTROUTE},
    {SOL_SOCKET, SO_OOBINLINE},
    {IPPROTO_IP, IP_RECVOPTS},
    {IPPROTO_IP, IP_RETOPTS},
    {IPPROTO_IP, IP_MULTICAST_TTL, nullptr, -1, 255, 1},
    {IPPROTO_IP, IP_MULTICAST_LOOP, nullptr, 0, 0, 1},
    {IPPROTO_IP, IP_MULTICAST_ALL, nullptr, 0, 0, 1},
    {IPPROTO_IPV6, IPV6_RECVHOPOPTS},
    {IPPROTO_IPV6, IPV6_RECVDSTOPTS},
    {IPPROTO_IPV6, IPV6_RECVRTHDR},
    {IPPROTO_IPV6, IPV6_MULTICAST_HOPS, nullptr, -1, 255, 1},
    {IPPROTO_IPV6, IPV6_MULTICAST_LOOP, nullptr, 0, 0, 1},
    {IPPROTO_IPV6, IPV6_MULTICAST_ALL, nullptr, 0, 0, 1},
};

constexpr FixedOption fixed_options[] = {
    {SOL_SOCKET, SO_DEBUG, 0, EACCES},
    {SOL_SOCKET, SO_BUSY_POLL, 0, EPERM},
    {SOL_SOCKET, SO_INCOMING_CPU, -1},
    {SOL_SOCKET, SO_PEEK_OFF, -1},
    {SOL_SOCKET, SO_NO_CHECK},
    {SOL_SOCKET, SO_PASSSEC},
    {SOL_SOCKET, SO_TIMESTAMPING},
    {SOL_SOCKET, SO_SELECT_ERR_QUEUE},
    {SOL_SOCKET, SO_LOCK_FILTER},
    {IPPROTO_TCP, TCP_THIN_LINEAR_TIMEOUTS},
    {IPPROTO_TCP, TCP_SAVE_SYN},
    {IPPROTO_UDP, UDP_CORK},
    {IPPROTO_IP, IP_TRANSPARENT, 0, EPERM},
    {IPPROTO_IP, IP_HDRINCL, 0, ENOPROTOOPT},
    {IPPROTO_IP, IP_MINTTL},
    {IPPROTO_IP, IP_UNICAST_IF},
    {IPPROTO_IP, IP_MULTICAST_IF},
    {IPPROTO_IPV6, IPV6_TRANSPARENT, 0, EPERM},
    {IPPROTO_IPV6, IPV6_MINHOPCOUNT},
    {IPPROTO_IPV6, IPV6_RECVPATHMTU},
    {IPPROTO_IPV6, IPV6_UNICAST_IF},
    {IPPROTO_IPV6, IPV6_MULTICAST_IF},
};

// Linux added these after 6.1, the version that a machine reports. Debian 12's headers lack their names.
constexpr int so_passpidfd = 76, so_peerpidfd = 77, ip_local_port_range = 51;

/// Old kernels lack these options, or they need a module: an LSM for SO_PEERSEC, and kernel TLS for TCP_ULP.
constexpr struct {
  int level, number;
} probed_options[] = {
    {SOL_SOCKET, SO_ZEROCOPY},  {SOL_SOCKET, SO_PEERSEC},       {SOL_SOCKET, SO_PEERGROUPS},
    {SOL_SOCKET, so_passpidfd}, {SOL_SOCKET, so_peerpidfd},     {IPPROTO_IP, ip_local_port_range},
    {IPPROTO_TCP, TCP_INQ},     {IPPROTO_TCP, TCP_ULP},         {IPPROTO_UDP, UDP_SEGMENT},
    {IPPROTO_UDP, UDP_GRO},     {SOL_NETLINK, NETLINK_EXT_ACK}, {SOL_NETLINK, NETLINK_GET_STRICT_CHK},
};

template <class Option, std::size_t N> const Option* find_option_in(const Option (&table)[N], int level, int number) {
  for (const Option& option : table)
    if (option.level == level && option.number == number) return &option;
  return nullptr;
}

}  // namespace

const NumberOption* find_number_option(int level, int number) { return find_option_in(number_options, level, number); }
const FixedOption* find_fixed_option(int level, int number) { return find_option_in(fixed_options, level, number); }
bool is_probed_option(int level, int number) { return find_option_in(probed_options, level, number) != nullptr; }

int SocketOptions::get(int level, int number) const {
  const NumberOption* option = find_number_option(level, number);
  if (!option) throw std::logic_error("a socket option is missing from number_options");
  if (option->field) return this->*option->field;
  const auto found = others.find({level, number});
  return found == others.end() ? option->usual : found->second;
}

}  // namespace faultline::kernel
