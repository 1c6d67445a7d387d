// procfs_net.cpp: /proc/net. The socket tables, such as /proc/net/tcp, are missing.
#include <netinet/in.h>

#include "nodes/linux/net/interfaces.hpp"
#include "nodes/linux/pseudofs/pseudofs.hpp"

namespace faultline::nodes::os {
namespace {

/// A group of /proc/net/snmp: one line with the names of counters, and one with their values.
std::string snmp_group(const std::string& group, const std::string& names) {
  std::string text = group + ": " + names + "\n" + group + ": 0";
  for (const char c : names)
    if (c == ' ') text += " 0";
  return text + "\n";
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
  return {{"dev", devices},
          {"route", routes},
          {"if_inet6", "00000000000000000000000000000001 01 80 10 80       lo"},
          {"netstat", PseudoNode::text(snmp_group("TcpExt", "ListenOverflows ListenDrops TCPTimeouts") +
                                       snmp_group("IpExt", "InOctets OutOctets"))},
          {"snmp", PseudoNode::text(snmp_group("Ip", "InReceives InDiscards InDelivers OutRequests OutDiscards") +
                                    snmp_group("Tcp", "ActiveOpens PassiveOpens InSegs OutSegs RetransSegs InErrs") +
                                    snmp_group("Udp", "InDatagrams NoPorts InErrors OutDatagrams"))}};
}

}  // namespace faultline::nodes::os
