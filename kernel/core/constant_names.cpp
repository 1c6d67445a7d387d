#include "kernel/core/constant_names.hpp"

#include <fcntl.h>
#include <linux/fiemap.h>
#include <linux/fs.h>
#include <linux/rtnetlink.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <netinet/udp.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>

#include <span>

namespace faultline::kernel {
namespace {

struct NamedConstant {
  long value;
  const char* name;
};
using NamedConstants = std::span<const NamedConstant>;

#define NAMED(constant) \
  NamedConstant { constant, #constant }
constexpr NamedConstant named_levels[] = {NAMED(SOL_SOCKET), NAMED(SOL_IP),      NAMED(SOL_IPV6),
                                          NAMED(SOL_TCP),    NAMED(SOL_UDP),     NAMED(SOL_RAW),
                                          NAMED(SOL_PACKET), NAMED(SOL_NETLINK), NAMED(SOL_TLS)};
constexpr NamedConstant named_socket_options[] = {NAMED(SO_DEBUG),
                                                  NAMED(SO_DONTROUTE),
                                                  NAMED(SO_OOBINLINE),
                                                  NAMED(SO_NO_CHECK),
                                                  NAMED(SO_PRIORITY),
                                                  NAMED(SO_PASSCRED),
                                                  NAMED(SO_PEERCRED),
                                                  NAMED(SO_RCVLOWAT),
                                                  NAMED(SO_SNDLOWAT),
                                                  NAMED(SO_BINDTODEVICE),
                                                  NAMED(SO_ATTACH_FILTER),
                                                  NAMED(SO_DETACH_FILTER),
                                                  NAMED(SO_PEERNAME),
                                                  NAMED(SO_TIMESTAMP),
                                                  NAMED(SO_PEERSEC),
                                                  NAMED(SO_SNDBUFFORCE),
                                                  NAMED(SO_RCVBUFFORCE),
                                                  NAMED(SO_PASSSEC),
                                                  NAMED(SO_TIMESTAMPNS),
                                                  NAMED(SO_MARK),
                                                  NAMED(SO_TIMESTAMPING),
                                                  NAMED(SO_RXQ_OVFL),
                                                  NAMED(SO_PEEK_OFF),
                                                  NAMED(SO_LOCK_FILTER),
                                                  NAMED(SO_SELECT_ERR_QUEUE),
                                                  NAMED(SO_BUSY_POLL),
                                                  NAMED(SO_MAX_PACING_RATE),
                                                  NAMED(SO_INCOMING_CPU),
                                                  NAMED(SO_ATTACH_BPF),
                                                  NAMED(SO_ATTACH_REUSEPORT_CBPF),
                                                  NAMED(SO_ATTACH_REUSEPORT_EBPF),
                                                  NAMED(SO_MEMINFO),
                                                  NAMED(SO_INCOMING_NAPI_ID),
                                                  NAMED(SO_COOKIE),
                                                  NAMED(SO_PEERGROUPS),
                                                  NAMED(SO_TXTIME),
                                                  NAMED(SO_BINDTOIFINDEX)};
constexpr NamedConstant named_ip_options[] = {NAMED(IP_TOS),
                                              NAMED(IP_TTL),
                                              NAMED(IP_HDRINCL),
                                              NAMED(IP_OPTIONS),
                                              NAMED(IP_RECVOPTS),
                                              NAMED(IP_RETOPTS),
                                              NAMED(IP_PKTINFO),
                                              NAMED(IP_MTU_DISCOVER),
                                              NAMED(IP_RECVERR),
                                              NAMED(IP_RECVTTL),
                                              NAMED(IP_RECVTOS),
                                              NAMED(IP_MTU),
                                              NAMED(IP_FREEBIND),
                                              NAMED(IP_TRANSPARENT),
                                              NAMED(IP_RECVORIGDSTADDR),
                                              NAMED(IP_MINTTL),
                                              NAMED(IP_BIND_ADDRESS_NO_PORT),
                                              NAMED(IP_MULTICAST_IF),
                                              NAMED(IP_MULTICAST_TTL),
                                              NAMED(IP_MULTICAST_LOOP),
                                              NAMED(IP_ADD_MEMBERSHIP),
                                              NAMED(IP_DROP_MEMBERSHIP),
                                              NAMED(IP_ADD_SOURCE_MEMBERSHIP),
                                              NAMED(IP_DROP_SOURCE_MEMBERSHIP),
                                              NAMED(IP_MULTICAST_ALL),
                                              NAMED(IP_UNICAST_IF)};
constexpr NamedConstant named_ipv6_options[] = {NAMED(IPV6_ADDRFORM),        NAMED(IPV6_CHECKSUM),
                                                NAMED(IPV6_UNICAST_HOPS),    NAMED(IPV6_MULTICAST_IF),
                                                NAMED(IPV6_MULTICAST_HOPS),  NAMED(IPV6_MULTICAST_LOOP),
                                                NAMED(IPV6_JOIN_GROUP),      NAMED(IPV6_LEAVE_GROUP),
                                                NAMED(IPV6_MTU_DISCOVER),    NAMED(IPV6_MTU),
                                                NAMED(IPV6_RECVERR),         NAMED(IPV6_RECVPKTINFO),
                                                NAMED(IPV6_PKTINFO),         NAMED(IPV6_RECVHOPLIMIT),
                                                NAMED(IPV6_HOPLIMIT),        NAMED(IPV6_DONTFRAG),
                                                NAMED(IPV6_RECVTCLASS),      NAMED(IPV6_TCLASS),
                                                NAMED(IPV6_RECVORIGDSTADDR), NAMED(IPV6_TRANSPARENT),
                                                NAMED(IPV6_UNICAST_IF),      NAMED(IPV6_FREEBIND)};
constexpr NamedConstant named_tcp_options[] = {NAMED(TCP_MAXSEG),
                                               NAMED(TCP_CORK),
                                               NAMED(TCP_SYNCNT),
                                               NAMED(TCP_LINGER2),
                                               NAMED(TCP_DEFER_ACCEPT),
                                               NAMED(TCP_WINDOW_CLAMP),
                                               NAMED(TCP_INFO),
                                               NAMED(TCP_CONGESTION),
                                               NAMED(TCP_MD5SIG),
                                               NAMED(TCP_THIN_LINEAR_TIMEOUTS),
                                               NAMED(TCP_THIN_DUPACK),
                                               NAMED(TCP_REPAIR),
                                               NAMED(TCP_FASTOPEN),
                                               NAMED(TCP_TIMESTAMP),
                                               NAMED(TCP_NOTSENT_LOWAT),
                                               NAMED(TCP_CC_INFO),
                                               NAMED(TCP_SAVE_SYN),
                                               NAMED(TCP_SAVED_SYN),
                                               NAMED(TCP_FASTOPEN_CONNECT),
                                               NAMED(TCP_ULP),
                                               NAMED(TCP_ZEROCOPY_RECEIVE)};
constexpr NamedConstant named_udp_options[] = {NAMED(UDP_CORK),         NAMED(UDP_ENCAP),   NAMED(UDP_NO_CHECK6_TX),
                                               NAMED(UDP_NO_CHECK6_RX), NAMED(UDP_SEGMENT), NAMED(UDP_GRO)};
constexpr NamedConstant named_netlink_options[] = {NAMED(NETLINK_ADD_MEMBERSHIP),   NAMED(NETLINK_DROP_MEMBERSHIP),
                                                   NAMED(NETLINK_PKTINFO),          NAMED(NETLINK_BROADCAST_ERROR),
                                                   NAMED(NETLINK_NO_ENOBUFS),       NAMED(NETLINK_LISTEN_ALL_NSID),
                                                   NAMED(NETLINK_LIST_MEMBERSHIPS), NAMED(NETLINK_CAP_ACK),
                                                   NAMED(NETLINK_EXT_ACK),          NAMED(NETLINK_GET_STRICT_CHK)};
constexpr NamedConstant named_control_messages[] = {NAMED(SCM_RIGHTS), NAMED(SCM_CREDENTIALS), NAMED(SCM_TIMESTAMPING),
                                                    NAMED(SCM_TXTIME)};
constexpr NamedConstant named_socket_requests[] = {
    NAMED(SIOCATMARK),     NAMED(SIOCSPGRP),      NAMED(SIOCGPGRP),     NAMED(SIOCOUTQ),    NAMED(SIOCOUTQNSD),
    NAMED(SIOCADDRT),      NAMED(SIOCDELRT),      NAMED(SIOCSIFFLAGS),  NAMED(SIOCSIFADDR), NAMED(SIOCGIFDSTADDR),
    NAMED(SIOCSIFBRDADDR), NAMED(SIOCSIFNETMASK), NAMED(SIOCGIFMETRIC), NAMED(SIOCSIFMTU),  NAMED(SIOCSIFNAME),
    NAMED(SIOCSIFHWADDR),  NAMED(SIOCGIFTXQLEN),  NAMED(SIOCSIFTXQLEN), NAMED(SIOCGIFMAP),  NAMED(SIOCETHTOOL),
    NAMED(SIOCGARP),       NAMED(SIOCSARP),       NAMED(SIOCDARP)};
constexpr NamedConstant named_netlink_requests[] = {
    NAMED(RTM_NEWLINK),  NAMED(RTM_DELLINK),  NAMED(RTM_GETLINK),  NAMED(RTM_SETLINK),  NAMED(RTM_NEWADDR),
    NAMED(RTM_DELADDR),  NAMED(RTM_GETADDR),  NAMED(RTM_NEWROUTE), NAMED(RTM_DELROUTE), NAMED(RTM_GETROUTE),
    NAMED(RTM_NEWNEIGH), NAMED(RTM_DELNEIGH), NAMED(RTM_GETNEIGH), NAMED(RTM_NEWRULE),  NAMED(RTM_DELRULE),
    NAMED(RTM_GETRULE),  NAMED(RTM_NEWQDISC), NAMED(RTM_DELQDISC), NAMED(RTM_GETQDISC)};
constexpr NamedConstant named_fcntl_commands[] = {
    NAMED(F_GETOWN), NAMED(F_SETOWN),   NAMED(F_GETOWN_EX), NAMED(F_SETOWN_EX), NAMED(F_GETSIG),
    NAMED(F_SETSIG), NAMED(F_GETLEASE), NAMED(F_SETLEASE),  NAMED(F_NOTIFY),    NAMED(F_GET_RW_HINT)};
constexpr NamedConstant named_prctl_options[] = {NAMED(PR_SET_SECCOMP),
                                                 NAMED(PR_SET_TSC),
                                                 NAMED(PR_SET_SYSCALL_USER_DISPATCH),
                                                 NAMED(PR_GET_TSC),
                                                 NAMED(PR_GET_TIMING),
                                                 NAMED(PR_SET_TIMING),
                                                 NAMED(PR_MCE_KILL),
                                                 NAMED(PR_MCE_KILL_GET),
                                                 NAMED(PR_GET_TID_ADDRESS),
                                                 NAMED(PR_GET_SPECULATION_CTRL),
                                                 NAMED(PR_SET_SPECULATION_CTRL)};
constexpr NamedConstant named_tty_requests[] = {
    NAMED(TIOCSTI),      NAMED(TIOCSETD), NAMED(TIOCGDEV), NAMED(TIOCGLCKTRMIOS), NAMED(TIOCGSOFTCAR),
    NAMED(TIOCSSOFTCAR), NAMED(TCGETA),   NAMED(TCSETA),   NAMED(TCSETAW),        NAMED(TCSETAF)};
constexpr NamedConstant named_file_requests[] = {
    NAMED(FS_IOC_SETFLAGS),   NAMED(FS_IOC_FIEMAP),     NAMED(FS_IOC_GETVERSION), NAMED(FS_IOC_FSGETXATTR),
    NAMED(FS_IOC_FSSETXATTR), NAMED(FS_IOC_GETFSLABEL), NAMED(FIOQSIZE)};
#undef NAMED

std::optional<std::string> find_constant_name(NamedConstants constants, long value) {
  for (const NamedConstant& constant : constants)
    if (constant.value == value) return constant.name;
  return std::nullopt;
}

std::string name_among(NamedConstants constants, long value) {
  return find_constant_name(constants, value).value_or(std::to_string(value));
}

NamedConstants named_options_of(int level) {
  if (level == SOL_SOCKET) return named_socket_options;
  if (level == SOL_IP) return named_ip_options;
  if (level == SOL_IPV6) return named_ipv6_options;
  if (level == SOL_TCP) return named_tcp_options;
  if (level == SOL_UDP) return named_udp_options;
  if (level == SOL_NETLINK) return named_netlink_options;
  return {};
}

}  // namespace

std::string name_of_socket_option(int level, int option) {
  return name_among(named_options_of(level), option) + " of level " + name_among(named_levels, level);
}

std::string name_of_control_message(int level, int type) {
  if (level != SOL_SOCKET) return name_of_socket_option(level, type);
  return name_among(named_control_messages, type) + " of level SOL_SOCKET";
}

std::string name_of_socket_request(unsigned long request) {
  return name_among(named_socket_requests, static_cast<long>(request));
}
std::string name_of_netlink_request(int type) { return name_among(named_netlink_requests, type); }
std::string name_of_fcntl_command(int command) { return name_among(named_fcntl_commands, command); }

std::optional<std::string> unsupported_tty_request(unsigned long request) {
  return find_constant_name(named_tty_requests, static_cast<long>(request));
}
std::optional<std::string> unsupported_file_request(unsigned long request) {
  return find_constant_name(named_file_requests, static_cast<long>(request));
}
std::optional<std::string> unsupported_prctl_option(int option) {
  return find_constant_name(named_prctl_options, option);
}

}  // namespace faultline::kernel
