// procfs.cpp: the top level of /proc.
#include "kernel/core/scheduler.hpp"
#include "kernel/core/system_profile.hpp"
#include "kernel/files/disk.hpp"
#include "kernel/files/made_up.hpp"
#include "kernel/files/mounts.hpp"
#include "kernel/pseudofs/pseudofs.hpp"
#include "kernel/ptrace/cpu_profile.hpp"

namespace faultline::kernel {
namespace {

std::string proc_cpuinfo(const Kernel& kernel) {
  const unsigned count = kernel.setup.cpus;
  std::string text;
  for (unsigned cpu = 0; cpu < count; ++cpu)
    text += string_printf(
        "processor\t: %u\nvendor_id\t: %s\ncpu family\t: 6\nmodel\t\t: 60\nmodel name\t: %s\nstepping\t: 3\n"
        "cpu MHz\t\t: 1000.000\ncache size\t: 8192 KB\nphysical id\t: 0\nsiblings\t: %u\ncore id\t\t: %u\n"
        "cpu cores\t: %u\napicid\t\t: %u\nfpu\t\t: yes\nflags\t\t: %s\nbugs\t\t:\nbogomips\t: 2000.00\n"
        "clflush size\t: 64\ncache_alignment\t: 64\n\n",
        cpu, cpu_vendor().c_str(), cpu_model_name().c_str(), count, cpu, count, cpu, cpu_flags().c_str());
  return text;
}

std::string proc_meminfo(const Kernel&) {
  constexpr long used = total_memory_kb - free_memory_kb;
  std::string text;
  const auto add = [&](long kb, std::initializer_list<const char*> names) {
    for (const char* const name : names) text += string_printf("%-16s%8ld kB\n", name, kb);
  };
  add(total_memory_kb, {"MemTotal:"});
  add(free_memory_kb, {"MemFree:", "MemAvailable:"});
  add(0, {"Buffers:", "Cached:", "SwapCached:"});
  add(used, {"Active:", "Active(anon):", "AnonPages:", "Committed_AS:"});
  add(0, {"Inactive:", "Inactive(anon):", "Active(file):", "Inactive(file):", "SwapTotal:", "SwapFree:", "Dirty:",
          "Writeback:", "Mapped:", "Shmem:", "Slab:", "SReclaimable:", "SUnreclaim:", "PageTables:", "AnonHugePages:"});
  add(total_memory_kb / 2, {"CommitLimit:"});
  text += "HugePages_Total:       0\nHugePages_Free:        0\nHugePages_Rsvd:        0\nHugePages_Surp:        0\n";
  add(2048, {"Hugepagesize:"});
  return text;
}

std::string proc_vmstat(const Kernel&) {
  return string_printf(
      "nr_free_pages %ld\nnr_dirty 0\nnr_writeback 0\npgpgin 0\npgpgout 0\npswpin 0\npswpout 0\npgfault 0\n"
      "pgmajfault 0\noom_kill 0\n",
      free_memory_kb / page_kb);
}

/// The CPUs are always idle, because computation takes no simulated time.
std::string proc_stat(const Kernel& kernel) {
  const Duration uptime = kernel.clocks.read(CLOCK_BOOTTIME);
  const long idle = uptime / user_tick;
  std::string text = string_printf("cpu  0 0 0 %ld 0 0 0 0 0 0\n", idle * kernel.setup.cpus);
  for (unsigned cpu = 0; cpu < kernel.setup.cpus; ++cpu)
    text += string_printf("cpu%u 0 0 0 %ld 0 0 0 0 0 0\n", cpu, idle);
  return text + string_printf(
                    "intr 0\nctxt 0\nbtime %ld\nprocesses %d\nprocs_running 1\nprocs_blocked 0\n"
                    "softirq 0 0 0 0 0 0 0 0 0 0 0\n",
                    (kernel.clocks.read(CLOCK_REALTIME) - uptime) / 1s, kernel.last_id);
}

std::string proc_uptime(const Kernel& kernel) {
  const long up = kernel.clocks.read(CLOCK_BOOTTIME) / user_tick;
  const long idle = up * kernel.setup.cpus;
  return string_printf("%ld.%02ld %ld.%02ld\n", up / 100, up % 100, idle / 100, idle % 100);
}

std::string proc_loadavg(const Kernel& kernel) {
  return string_printf("0.00 0.00 0.00 1/%zu %d\n", kernel.threads.size(), kernel.last_id);
}

std::string proc_filesystems(const Kernel&) {
  std::set<std::string> seen;
  std::string text;
  for (const Mount& mount : mount_table)
    if (seen.insert(mount.type).second)
      text += string_printf("%s\t%s\n", mount.volume == Volume::Disk ? "" : "nodev", mount.type);
  return text;
}

PseudoNodes procfs_root(Kernel& kernel, const Process& reader) {
  const auto file = [&kernel](std::string (*read)(const Kernel&)) {
    return PseudoNode::file([&kernel, read] { return read(kernel); });
  };
  const Thread* const caller = kernel.scheduler->caller();
  const int tid = caller && &caller->process == &reader ? caller->id : reader.id;
  const std::string disk = string_printf("%4u %7u", root_mount.device_major, root_mount.device_minor);
  PseudoNodes nodes{
      {"self", PseudoNode::link(std::to_string(reader.id))},
      {"thread-self", PseudoNode::link(string_printf("%d/task/%d", reader.id, tid))},
      {"mounts", PseudoNode::link("self/mounts")},
      {"net", PseudoNode::directory([&kernel] { return procfs_net(kernel); })},
      {"sys", PseudoNode::directory([&kernel] { return procfs_sysctl(kernel); })},
      {"cpuinfo", file(proc_cpuinfo)},
      {"filesystems", file(proc_filesystems)},
      {"loadavg", file(proc_loadavg)},
      {"meminfo", file(proc_meminfo)},
      {"stat", file(proc_stat)},
      {"uptime", PseudoNode::file([&kernel] {
         kernel.has_read_uptime = true;
         return proc_uptime(kernel);
       })},
      {"vmstat", file(proc_vmstat)},
      {"cgroups",
       "#subsys_name\thierarchy\tnum_cgroups\tenabled\ncpuset\t0\t1\t1\ncpu\t0\t1\t1\ncpuacct\t0\t1\t1\n"
       "blkio\t0\t1\t1\nmemory\t0\t1\t1\npids\t0\t1\t1"},
      {"cmdline", string_printf("root=%s rw", root_mount.source)},
      {"diskstats", disk + " vda 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0"},
      {"partitions",
       string_printf("major minor  #blocks  name\n\n%s %10lu vda", disk.c_str(), SimulatedDisk::capacity / 1024)},
      {"swaps", "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority"},
      {"tty/drivers", "pty_slave            /dev/pts      136 0-1048575 pty:slave"},
      {"version", string_printf("Linux version %s (faultline) (gcc) %s", kernel_release, kernel_version)}};
  const auto add_process_directory = [&](int pid) {
    nodes.emplace(std::to_string(pid), PseudoNode::directory([&kernel, pid] { return procfs_process(kernel, pid); }));
  };
  add_process_directory(kernel.init.id);
  for (const Process& process : kernel.processes) add_process_directory(process.id);
  return nodes;
}

}  // namespace

void make_up_proc(FileTree&, Kernel& kernel, const InodePtr& folder) {
  folder->make_entries = [&kernel](Process& reader) { return instantiate(procfs_root(kernel, reader)); };
}

}  // namespace faultline::kernel
