// sysfs.cpp: /sys. A machine has one CPU package without SMT, one NUMA node, one disk, and one unlimited cgroup.
#include "kernel/core/system_profile.hpp"
#include "kernel/files/disk.hpp"
#include "kernel/files/made_up.hpp"
#include "kernel/files/mounts.hpp"
#include "kernel/net/interfaces.hpp"
#include "kernel/pseudofs/pseudofs.hpp"

namespace faultline::kernel {
namespace {

/// The caches are those that cpuid reports (trace/cpu_profile.hpp).
PseudoNodes sysfs_caches(CpuSet all, unsigned cpu) {
  struct Cache {
    int level;
    const char* type;
    int kb;
  };
  constexpr int ways = 8, line_size = 64, shared_level = 3;
  PseudoNodes nodes;
  for (const Cache cache : {Cache{1, "Data", 32}, {1, "Instruction", 32}, {2, "Unified", 256}, {3, "Unified", 8192}}) {
    const CpuSet users = cache.level == shared_level ? all : CpuSet{1} << cpu;
    const auto list = [=]() -> PseudoNodes {
      return {{"coherency_line_size", line_size},
              {"id", cache.level == shared_level ? 0 : cpu},
              {"level", cache.level},
              {"number_of_sets", cache.kb * 1024 / ways / line_size},
              {"physical_line_partition", 1},
              {"shared_cpu_list", cpu_list_text(users)},
              {"shared_cpu_map", cpu_mask_text(users)},
              {"size", string_printf("%dK", cache.kb)},
              {"type", cache.type},
              {"ways_of_associativity", ways}};
    };
    nodes.emplace(string_printf("index%zu", nodes.size()), PseudoNode::directory(list));
  }
  return nodes;
}

PseudoNodes sysfs_topology(CpuSet all, unsigned cpu) {
  PseudoNodes nodes{{"cluster_id", cpu}, {"core_id", cpu}, {"die_id", 0}, {"physical_package_id", 0}};
  const auto add = [&](const std::string& name, CpuSet cpus) {
    nodes.emplace(name, cpu_mask_text(cpus));
    nodes.emplace(name + "_list", cpu_list_text(cpus));
  };
  for (const char* const name : {"cluster_cpus", "core_cpus", "thread_siblings"}) add(name, CpuSet{1} << cpu);
  for (const char* const name : {"core_siblings", "die_cpus", "package_cpus"}) add(name, all);
  return nodes;
}

PseudoNodes sysfs_cpus(const Kernel& kernel) {
  static constexpr int cpu_khz = 1'000'000;  // as in the CPU profile
  const CpuSet all = all_cpus(kernel);
  PseudoNodes nodes{{"isolated", ""}, {"kernel_max", 63}, {"offline", ""}, {"smt/active", 0}};
  for (const char* const name : {"online", "possible", "present"}) nodes.emplace(name, cpu_list_text(all));
  for (unsigned cpu = 0; cpu < kernel.setup.cpus; ++cpu) {
    const auto list = [=]() -> PseudoNodes {
      return {{"cache", PseudoNode::directory([=] { return sysfs_caches(all, cpu); })},
              {"cpufreq/cpuinfo_max_freq", cpu_khz},
              {"cpufreq/cpuinfo_min_freq", cpu_khz},
              {"cpufreq/scaling_cur_freq", cpu_khz},
              {"cpufreq/scaling_max_freq", cpu_khz},
              {"cpufreq/scaling_min_freq", cpu_khz},
              {"cpufreq/scaling_governor", "performance"},
              {"node0", PseudoNode::link("../../node/node0")},
              {"online", 1},
              {"topology", PseudoNode::directory([=] { return sysfs_topology(all, cpu); })}};
    };
    nodes.emplace(string_printf("cpu%u", cpu), PseudoNode::directory(list));
  }
  return nodes;
}

PseudoNodes sysfs_hugepages() {
  PseudoNodes nodes;
  for (const char* const count : {"free", "nr", "nr_overcommit", "resv", "surplus"})
    nodes.emplace(string_printf("hugepages-2048kB/%s_hugepages", count), 0);
  return nodes;
}

PseudoNodes sysfs_numa(const Kernel& kernel) {
  PseudoNodes nodes{{"node0/cpulist", cpu_list_text(all_cpus(kernel))},
                    {"node0/cpumap", cpu_mask_text(all_cpus(kernel))},
                    {"node0/distance", 10},
                    {"node0/hugepages", PseudoNode::directory(sysfs_hugepages)},
                    {"node0/meminfo", string_printf("Node 0 MemTotal: %14ld kB\nNode 0 MemFree: %15ld kB",
                                                    total_memory_kb, free_memory_kb)}};
  for (const char* const name : {"has_cpu", "has_memory", "online", "possible"}) nodes.emplace(name, 0);
  for (unsigned cpu = 0; cpu < kernel.setup.cpus; ++cpu)
    nodes.emplace(string_printf("node0/cpu%u", cpu), PseudoNode::link(string_printf("../../cpu/cpu%u", cpu)));
  return nodes;
}

std::string sysfs_disk_number() { return string_printf("%u:%u", root_mount.device_major, root_mount.device_minor); }

PseudoNodes sysfs_disk() {
  return {{"dev", sysfs_disk_number()},
          {"device/vendor", "0x1af4"},  // virtio
          {"queue/hw_sector_size", SimulatedDisk::sector},
          {"queue/logical_block_size", SimulatedDisk::sector},
          {"queue/max_sectors_kb", 1280},
          {"queue/minimum_io_size", SimulatedDisk::sector},
          {"queue/nr_requests", 256},
          {"queue/optimal_io_size", 0},
          {"queue/physical_block_size", SimulatedDisk::sector},
          {"queue/read_ahead_kb", 128},
          {"queue/rotational", 0},
          {"queue/scheduler", "[none]"},
          {"queue/write_cache", "write back"},
          {"removable", 0},
          {"ro", 0},
          {"size", SimulatedDisk::capacity / SimulatedDisk::sector},
          {"stat", "0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0"}};
}

PseudoNodes sysfs_interfaces(const Kernel& kernel) {
  PseudoNodes nodes;
  for (const NetworkInterface& link : interfaces_of(kernel)) {
    std::string address;
    for (const unsigned char byte : link.hardware_address()) address += string_printf(":%02x", byte);
    nodes.insert({{link.name + "/address", address.substr(1)},
                  {link.name + "/carrier", 1},
                  {link.name + "/flags", string_printf("%#x", link.flags)},
                  {link.name + "/ifindex", link.index},
                  {link.name + "/mtu", link.mtu},
                  {link.name + "/operstate", link.is_loopback() ? "unknown" : "up"},
                  {link.name + "/type", link.hardware}});
  }
  return nodes;
}

PseudoNodes sysfs_cgroup(const Kernel& kernel) {
  constexpr long used_bytes = (total_memory_kb - free_memory_kb) * 1024;
  std::string pids = std::to_string(kernel.init.id);
  for (const Process& process : kernel.processes)
    if (!process.is_zombie) pids += string_printf("\n%d", process.id);
  return {
      {"cgroup.controllers", "cpuset cpu memory pids"},
      {"cgroup.procs", pids},
      {"cgroup.type", "domain"},
      {"cpu.max", "max 100000"},
      {"cpu.stat", "usage_usec 0\nuser_usec 0\nsystem_usec 0\nnr_periods 0\nnr_throttled 0\nthrottled_usec 0"},
      {"cpu.weight", 100},
      {"cpuset.cpus", ""},
      {"cpuset.cpus.effective", cpu_list_text(all_cpus(kernel))},
      {"cpuset.mems", ""},
      {"cpuset.mems.effective", 0},
      {"memory.current", used_bytes},
      {"memory.high", "max"},
      {"memory.low", 0},
      {"memory.max", "max"},
      {"memory.stat", string_printf("anon %ld\nfile 0\nsock 0\nshmem 0\ninactive_file 0\nactive_file 0", used_bytes)},
      {"memory.swap.current", 0},
      {"memory.swap.max", "max"},
      {"pids.current", kernel.threads.size()},
      {"pids.max", "max"}};
}

PseudoNodes sysfs_transparent_hugepage() {
  return {{"defrag", "always defer defer+madvise madvise [never]"},
          {"enabled", "always madvise [never]"},
          {"hpage_pmd_size", 2 << 20},
          {"khugepaged/max_ptes_none", 0},
          {"shmem_enabled", "always within_size advise [never] deny force"}};
}

PseudoNodes sysfs_root(const Kernel& kernel) {
  const auto directory = [&kernel](PseudoNodes (*list)(const Kernel&)) {
    return PseudoNode::directory([&kernel, list] { return list(kernel); });
  };
  const std::string disk = "devices/virtio0/block/vda";
  return {{disk, PseudoNode::directory(sysfs_disk)},
          {"block/vda", PseudoNode::link("../" + disk)},
          {"class/block/vda", PseudoNode::link("../../" + disk)},
          {"dev/block/" + sysfs_disk_number(), PseudoNode::link("../../" + disk)},
          {"class/net", directory(sysfs_interfaces)},
          {"devices/system/clocksource/clocksource0/available_clocksource", "tsc"},
          {"devices/system/clocksource/clocksource0/current_clocksource", "tsc"},
          {"devices/system/cpu", directory(sysfs_cpus)},
          {"devices/system/node", directory(sysfs_numa)},
          {"fs/cgroup", directory(sysfs_cgroup)},
          {"kernel/mm/hugepages", PseudoNode::directory(sysfs_hugepages)},
          {"kernel/mm/transparent_hugepage", PseudoNode::directory(sysfs_transparent_hugepage)}};
}

}  // namespace

void make_up_sys(FileTree&, Kernel& kernel, const InodePtr& folder) {
  folder->make_entries = [&kernel](Process&) { return instantiate(sysfs_root(kernel)); };
}

}  // namespace faultline::kernel
