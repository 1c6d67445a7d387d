// procfs_sysctl.cpp: /proc/sys. A value that the simulated kernel does not use is the default of Linux.
#include <linux/capability.h>

#include "kernel/core/system_profile.hpp"
#include "kernel/files/inotify.hpp"
#include "kernel/net/socket.hpp"
#include "kernel/pseudofs/pseudofs.hpp"

namespace faultline::kernel {
namespace {

/// A UUID of version 4 (RFC 9562).
std::string random_uuid(Draws& draws) {
  const std::uint64_t high = draws.next();
  const std::uint64_t low = draws.next();
  return string_printf("%08lx-%04lx-4%03lx-%04lx-%012lx", high >> 32, high >> 16 & 0xffff, high & 0xfff,
                       0x8000 | low >> 50, low & 0xffff'ffff'ffff);
}

PseudoNodes sysctl_kernel(Kernel& kernel) {
  // The offset of the monotonic clock identifies a boot.
  Draws boot(
      Key(kernel.setup.seed, stream("boot ID")).of(kernel.setup.address).of(kernel.clocks.monotonic_offset.count()));
  return {{"cap_last_cap", CAP_CHECKPOINT_RESTORE},
          {"core_pattern", "core"},
          {"core_uses_pid", 0},
          {"domainname", "(none)"},
          {"hostname", kernel.setup.name},
          {"ngroups_max", 65536},
          {"numa_balancing", 0},
          {"osrelease", kernel_release},
          {"ostype", "Linux"},
          {"overflowgid", 65534},
          {"overflowuid", 65534},
          {"pid_max", 4194304},
          {"random/boot_id", random_uuid(boot)},
          {"random/entropy_avail", 256},
          {"random/poolsize", 256},
          {"random/uuid", PseudoNode::file([&kernel] { return random_uuid(kernel.random) + "\n"; })},
          {"randomize_va_space", 0},
          {"shmall", "18446744073692774399"},
          {"shmmax", "18446744073692774399"},
          {"threads-max", threads_max},
          {"version", kernel_version},
          {"yama/ptrace_scope", 0}};
}

PseudoNodes sysctl_fs(const Kernel& kernel) {
  std::size_t open = 0;
  for (const Process& process : kernel.processes) open += process.descriptors.entries.size();
  return {{"file-max", INT64_MAX},
          {"file-nr", string_printf("%zu\t0\t%ld", open, INT64_MAX)},
          {"inotify/max_queued_events", Inotify::max_queued_events},
          {"inotify/max_user_instances", INT32_MAX},
          {"inotify/max_user_watches", INT32_MAX},
          {"nr_open", Descriptors::most},
          {"pipe-max-size", 1 << 20}};
}

PseudoNodes sysctl_net() {
  const SocketOptions defaults;
  return {{"core/rmem_default", SocketOptions::usual_buffer},
          {"core/rmem_max", SocketOptions::usual_buffer},
          {"core/somaxconn", Socket::most_backlog},
          {"core/wmem_default", SocketOptions::usual_buffer},
          {"core/wmem_max", SocketOptions::usual_buffer},
          {"ipv4/ip_forward", 0},
          {"ipv4/ip_local_port_range", "32768\t60999"},
          {"ipv4/tcp_fastopen", 0},
          {"ipv4/tcp_fin_timeout", 60},
          {"ipv4/tcp_keepalive_intvl", defaults.keepalive_interval},
          {"ipv4/tcp_keepalive_probes", defaults.keepalive_count},
          {"ipv4/tcp_keepalive_time", defaults.keepalive_idle},
          {"ipv4/tcp_max_syn_backlog", Socket::most_backlog},
          {"ipv4/tcp_retries2", 15},
          {"ipv4/tcp_rmem", "4096\t131072\t6291456"},
          {"ipv4/tcp_syn_retries", defaults.syn_retries},
          {"ipv4/tcp_wmem", "4096\t16384\t4194304"},
          {"ipv6/bindv6only", defaults.is_ip6_only},
          {"ipv6/conf/all/disable_ipv6", 0}};
}

PseudoNodes sysctl_vm() {
  return {{"dirty_background_ratio", 10}, {"dirty_expire_centisecs", 3000}, {"dirty_ratio", 20},
          {"max_map_count", 1048576},  // as in Debian 13; Elasticsearch does not start with the kernel's default
          {"min_free_kbytes", 67584},     {"mmap_min_addr", 65536},         {"nr_hugepages", 0},
          {"overcommit_memory", 1},       {"overcommit_ratio", 50},         {"swappiness", 60},
          {"zone_reclaim_mode", 0}};
}

}  // namespace

PseudoNodes procfs_sysctl(Kernel& kernel) {
  return {{"crypto/fips_enabled", 0},
          {"fs", PseudoNode::directory([&kernel] { return sysctl_fs(kernel); })},
          {"kernel", PseudoNode::directory([&kernel] { return sysctl_kernel(kernel); })},
          {"net", PseudoNode::directory(sysctl_net)},
          {"vm", PseudoNode::directory(sysctl_vm)}};
}

}  // namespace faultline::kernel
