// procfs_net.cpp: /proc/net.
#include <netinet/in.h>
#include <netinet/tcp.h>

#include "kernel/net/interfaces.hpp"
#include "kernel/net/socket.hpp"
#include "kernel/pseudofs/pseudofs.hpp"

namespace faultline::kernel {
namespace {

/// A group of /proc/net/snmp: one line with the names of counters, and one with their values.
std::string snmp_group(const std::string& group, const std::string& names) {
  std::string text = group + ": " + names + "\n" + group + ": 0";
  for (const char c : names)
    if (c == ' ') text += " 0";
  return text + "\n";
}

/// By inode number. A connection without a descriptor, such as one in TIME_WAIT, is not included.
std::map<std::uint64_t, const Socket*> open_sockets(const Kernel& kernel, int family) {
  std::map<std::uint64_t, const Socket*> sockets;
  for (const Process& process : kernel.processes) {
    for (const auto& [fd, entry] : process.descriptors.entries) {
      const auto* const socket = dynamic_cast<const Socket*>(entry.description.get());
      if (socket && socket->family == family) sockets[socket->cookie()] = socket;
    }
  }
  return sockets;
}

std::string peer_name_or_empty(const Socket& socket) {
  try {
    return socket.peer_name();
  } catch (const Errno&) {
    return {};
  }
}

/// An empty name is shown as zeros.
std::string proc_net_address(const std::string& name, int family) {
  const auto ip4 = value_in<sockaddr_in>(name);
  if (family == AF_INET) return string_printf("%08X:%04X", ip4.sin_addr.s_addr, ntohs(ip4.sin_port));
  const auto ip6 = value_in<sockaddr_in6>(name);
  std::string text;
  for (const std::uint32_t word : ip6.sin6_addr.s6_addr32) text += string_printf("%08X", word);
  return text + string_printf(":%04X", ntohs(ip6.sin6_port));
}

std::string proc_net_inet(const Kernel& kernel, int family, int type) {
  std::string text =
      "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n";
  int slot = 0;
  for (const auto& [inode, socket] : open_sockets(kernel, family)) {
    const std::string peer = peer_name_or_empty(*socket);
    tcp_info info{};
    info.tcpi_state = peer.empty() ? TCP_CLOSE : TCP_ESTABLISHED;  // UDP uses these two states
    socket->describe_tcp(info);
    const bool is_listed = type == SOCK_STREAM ? info.tcpi_state != TCP_CLOSE : socket->has_port();
    if (socket->type != type || !is_listed) continue;
    const bool has_queues = !socket->is_listening();
    text += string_printf("%4d: %s %s %02X %08zX:%08zX 00:00000000 00000000 %5u %8d %lu 1 0000000000000000 0\n", slot++,
                          proc_net_address(socket->own_name(), family).c_str(), proc_net_address(peer, family).c_str(),
                          info.tcpi_state, has_queues ? socket->unsent() : 0, has_queues ? socket->unread() : 0,
                          kernel.init.credentials.user.real, 0, inode);
  }
  return text;
}

std::string proc_net_unix(const Kernel& kernel) {
  constexpr unsigned so_acceptcon = 1 << 16, ss_unconnected = 1, ss_connected = 3;  // of linux/net.h
  std::string text = "Num       RefCount Protocol Flags    Type St Inode Path\n";
  for (const auto& [inode, socket] : open_sockets(kernel, AF_UNIX)) {
    std::string path = socket->own_name().substr(sizeof(sa_family_t));
    if (path.starts_with('\0')) std::ranges::replace(path, '\0', '@');
    text += string_printf("0000000000000000: 00000002 00000000 %08X %04X %02X %5lu%s%s\n",
                          socket->is_listening() ? so_acceptcon : 0, socket->type,
                          peer_name_or_empty(*socket).empty() ? ss_unconnected : ss_connected, inode,
                          path.empty() ? "" : " ", path.c_str());
  }
  return text;
}

}  // namespace

PseudoNodes procfs_net(const Kernel& kernel) {
  std::string devices =
      "Inter-|   Receive                                                |  Transmit\n"
      " face |bytes    packets errs drop fifo frame compressed multicast"
      "|bytes    packets errs drop fifo colls carrier compressed";
  std::string routes = "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT";
  for (const NetworkInterface& link : interfaces_of(kernel)) {
    devices += string_printf("\n%6s: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0", link.name.c_str());
    if (link.is_loopback()) continue;
    routes += string_printf("\n%s\t%08X\t00000000\t0001\t0\t0\t0\t%08X\t0\t0\t0", link.name.c_str(),
                            htonl(link.address & link.mask()), htonl(link.mask()));
  }
  const auto sockets = [&kernel](int family, int type) {
    return PseudoNode::file([&kernel, family, type] { return proc_net_inet(kernel, family, type); });
  };
  return {{"dev", devices},
          {"tcp", sockets(AF_INET, SOCK_STREAM)},
          {"tcp6", sockets(AF_INET6, SOCK_STREAM)},
          {"udp", sockets(AF_INET, SOCK_DGRAM)},
          {"udp6", sockets(AF_INET6, SOCK_DGRAM)},
          {"unix", PseudoNode::file([&kernel] { return proc_net_unix(kernel); })},
          {"route", routes},
          {"if_inet6", "00000000000000000000000000000001 01 80 10 80       lo"},
          {"netstat", PseudoNode::text(snmp_group("TcpExt", "ListenOverflows ListenDrops TCPTimeouts") +
                                       snmp_group("IpExt", "InOctets OutOctets"))},
          {"snmp", PseudoNode::text(snmp_group("Ip", "InReceives InDiscards InDelivers OutRequests OutDiscards") +
                                    snmp_group("Tcp", "ActiveOpens PassiveOpens InSegs OutSegs RetransSegs InErrs") +
                                    snmp_group("Udp", "InDatagrams NoPorts InErrors OutDatagrams"))}};
}

}  // namespace faultline::kernel
