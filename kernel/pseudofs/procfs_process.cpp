// procfs_process.cpp: /proc/PID and /proc/PID/task/TID.
#include "kernel/calls/memory.hpp"
#include "kernel/calls/settings.hpp"
#include "kernel/core/lifetime.hpp"
#include "kernel/core/pidfd.hpp"
#include "kernel/core/signals.hpp"
#include "kernel/core/system_profile.hpp"
#include "kernel/files/mounts.hpp"
#include "kernel/files/open_file.hpp"
#include "kernel/files/parts.hpp"
#include "kernel/pseudofs/pseudofs.hpp"
#include "kernel/ptrace/regions.hpp"
#include "kernel/terminal/terminal.hpp"

namespace faultline::kernel {
namespace {

constexpr std::size_t longest_comm = 15;

/// The process or thread that a directory describes.
struct ProcTask {
  Kernel& kernel;
  Process& process;
  Thread* thread;  ///< null for init, and for a main thread that has exited
  bool is_whole_process;

  int id() const { return thread ? thread->id : process.id; }
  std::string comm() const { return thread ? thread->name : process.name.substr(0, longest_comm); }
  std::size_t threads() const { return std::max<std::size_t>(count_threads(kernel, process), 1); }
  const SchedulingAttributes& scheduling() const { return scheduling_of(process, id()); }

  const char* state() const {
    if (!thread) return &process == &kernel.init ? "S (sleeping)" : "Z (zombie)";
    if (process.is_stopped) return "T (stopped)";
    return thread->wait && !thread->is_spinning && !thread->is_stalled ? "S (sleeping)" : "R (running)";
  }
};

/// An open file outlives its task, so it holds IDs instead of references.
struct ProcTaskId {
  Kernel& kernel;
  int pid, tid;
  bool is_whole_process;

  std::optional<ProcTask> find() const {
    Process* const process = find_process_or_init(kernel, pid);
    Thread* const thread = kernel.find_thread(tid);
    if (!process || (!thread && tid != pid)) return std::nullopt;
    return ProcTask{kernel, *process, thread, is_whole_process};
  }
  ProcTask get() const {
    if (const auto task = find()) return *task;
    throw Errno{ESRCH};
  }

  PseudoNode file(std::string (*read)(const ProcTask&),
                  void (*write)(const ProcTask&, std::string_view) = nullptr) const {
    std::function<void(std::string_view)> writer;
    if (write) writer = [*this, write](std::string_view text) { write(get(), text); };
    return PseudoNode::file([*this, read] { return read(get()); }, writer);
  }
  PseudoNode directory(PseudoNodes (*list)(const ProcTask&)) const {
    return PseudoNode::directory([*this, list] { return find() ? list(get()) : PseudoNodes{}; });
  }
};

struct ProcSignalSets {
  SignalSet pending = 0, shared = 0, blocked = 0, ignored = 0, caught = 0;
};

ProcSignalSets proc_signal_sets(const ProcTask& task) {
  if (!task.thread) return {};
  ProcSignalSets sets{task.thread->signals->pending.set(), task.process.signals->pending.set(), mask_of(*task.thread)};
  for (int signal = 1; signal <= last_signal; ++signal) {
    const SignalAction& action = task.process.signals->actions[signal];
    if (action.handler == SignalAction::ignore) sets.ignored |= set_of(signal);
    if (action.has_handler()) sets.caught |= set_of(signal);
  }
  return sets;
}

std::string proc_pid_stat(const ProcTask& task) {
  const Process& process = task.process;
  const bool is_thread = task.thread && !task.is_whole_process;
  const auto terminal = process.terminal.lock();
  const ProcSignalSets signals = proc_signal_sets(task);
  const int nice = task.scheduling().nice;
  // Fields 1-13, 14-25 and 26-52 of proc_pid_stat(5).
  return string_printf("%d (%s) %c %d %d %d %lu %d 4194304 0 0 0 0 ", task.id(), task.comm().c_str(), task.state()[0],
                       process.parent, process.group, process.session, terminal ? device_number(*terminal->inode) : 0,
                       terminal ? terminal->foreground : -1) +
         string_printf("%ld 0 %ld 0 %d %d %zu 0 %ld %ld %ld %lu ",
                       (is_thread ? task.thread->cpu_time : process.cpu_time) / user_tick,
                       process.children_cpu_time / user_tick, 20 + nice, nice, task.threads(),
                       (is_thread ? task.thread->started : process.started) / user_tick, process_size_kb * 1024,
                       process_resident_kb / page_kb, limit_of(process, RLIMIT_RSS).rlim_cur) +
         string_printf("0 0 0 0 0 %lu %lu %lu %lu 0 0 0 %d 0 0 %d 0 0 0 0 0 0 0 0 0 0 %d\n",
                       signals.pending & INT32_MAX, signals.blocked & INT32_MAX, signals.ignored & INT32_MAX,
                       signals.caught & INT32_MAX, process.signal_at_end,
                       task.scheduling().policy & ~SCHED_RESET_ON_FORK, process.status.value_or(0));
}

std::string proc_pid_status(const ProcTask& task) {
  const Process& process = task.process;
  const Credentials& credentials = process.credentials;
  const auto four = [](const Credentials::Ids& ids) {
    return string_printf("%u\t%u\t%u\t%u", ids.real, ids.effective, ids.saved, ids.effective);
  };
  std::string groups;
  for (const std::uint32_t group : credentials.groups) groups += std::to_string(group) + " ";
  std::string text = string_printf(
      "Name:\t%s\nUmask:\t%04o\nState:\t%s\nTgid:\t%d\nNgid:\t0\nPid:\t%d\nPPid:\t%d\nTracerPid:\t0\nUid:\t%s\n"
      "Gid:\t%s\nFDSize:\t%d\nGroups:\t%s\nNStgid:\t%d\nNSpid:\t%d\n",
      task.comm().c_str(), process.umask, task.state(), process.id, task.id(), process.parent,
      four(credentials.user).c_str(), four(credentials.group).c_str(), Descriptors::most, groups.c_str(), process.id,
      task.id());
  const auto add_memory = [&](long kb, std::initializer_list<const char*> names) {
    for (const char* const name : names) text += string_printf("%s:\t%8ld kB\n", name, kb);
  };
  add_memory(process_size_kb, {"VmPeak", "VmSize"});
  add_memory(process_resident_kb, {"VmHWM", "VmRSS", "RssAnon", "VmData"});
  add_memory(0, {"RssFile", "RssShmem", "VmLck", "VmSwap"});

  const ProcSignalSets signals = proc_signal_sets(task);
  CpuSet cpus = all_cpus(task.kernel);
  task.scheduling().cpus.copy(reinterpret_cast<char*>(&cpus), sizeof cpus);
  return text +
         string_printf(
             "Threads:\t%zu\nSigPnd:\t%016lx\nShdPnd:\t%016lx\nSigBlk:\t%016lx\nSigIgn:\t%016lx\nSigCgt:\t%016lx\n"
             "CapInh:\t%016lx\nCapPrm:\t%016lx\nCapEff:\t%016lx\n"
             "CapBnd:\t%016lx\nCapAmb:\t0000000000000000\nNoNewPrivs:\t1\nSeccomp:\t0\n"
             "Cpus_allowed:\t%s\nCpus_allowed_list:\t%s\nMems_allowed:\t00000000,00000001\nMems_allowed_list:\t0\n"
             "voluntary_ctxt_switches:\t0\nnonvoluntary_ctxt_switches:\t0\n",
             task.threads(), signals.pending, signals.shared, signals.blocked, signals.ignored, signals.caught,
             credentials.inheritable, credentials.permitted, credentials.effective, credentials.bounding,
             cpu_mask_text(cpus).c_str(), cpu_list_text(cpus).c_str());
}

template <std::vector<std::string> Process::* strings> std::string proc_pid_strings(const ProcTask& task) {
  std::string text;
  if (task.process.is_zombie) return text;
  for (const std::string& one : task.process.*strings) text += one + '\0';
  return text;
}

std::string proc_pid_limits(const ProcTask& task) {
  constexpr std::pair<const char*, const char*> resources[RLIMIT_NLIMITS] = {
      {"cpu time", "seconds"},    {"file size", "bytes"},      {"data size", "bytes"},
      {"stack size", "bytes"},    {"core file size", "bytes"}, {"resident set", "bytes"},
      {"processes", "processes"}, {"open files", "files"},     {"locked memory", "bytes"},
      {"address space", "bytes"}, {"file locks", "locks"},     {"pending signals", "signals"},
      {"msgqueue size", "bytes"}, {"nice priority", ""},       {"realtime priority", ""},
      {"realtime timeout", "us"}};
  const auto shown = [](rlim_t value) { return value == RLIM_INFINITY ? "unlimited" : std::to_string(value); };
  std::string text = string_printf("%-25s %-20s %-20s %-10s\n", "Limit", "Soft Limit", "Hard Limit", "Units");
  for (int resource = 0; resource < RLIMIT_NLIMITS; ++resource) {
    const rlimit limit = limit_of(task.process, resource);
    text += string_printf("Max %-21s %-20s %-20s %-10s\n", resources[resource].first, shown(limit.rlim_cur).c_str(),
                          shown(limit.rlim_max).c_str(), resources[resource].second);
  }
  return text;
}

/// The path on the machine of a mapping that the host shows with `path`. It is empty for the simulator's own files.
std::string proc_mapped_path(const FileSystem::Parts& files, std::string path) {
  if (std::string name = files.store.name_of(path); !name.empty()) path = std::move(name);
  if (const auto known = files.mapped_paths.find(path); known != files.mapped_paths.end()) return known->second;
  return path.starts_with('[') || files.host_files.contains(path) ? path : std::string();
}

std::string proc_smaps_counters(long resident_kb) {
  std::string text;
  for (const char* const name : {"Rss:", "Pss:", "Private_Dirty:"})
    text += string_printf("%s %ld kB\n", name, resident_kb);
  return text + "Private_Clean: 0 kB\nShared_Clean: 0 kB\nShared_Dirty: 0 kB\nSwap: 0 kB\n";
}

/// Extends `last` by `next`, if /proc/PID/maps could show both in one line.
bool merge_regions(MemoryRegion& last, const MemoryRegion& next) {
  const auto permissions = [](const MemoryRegion& r) {
    return std::tuple(r.is_readable, r.is_writable, r.is_executable, r.is_shared);
  };
  if (last.to != next.from || permissions(last) != permissions(next)) return false;
  if ((last.has_file() || last.is_shared) && last.offset + last.size() != next.offset) return false;
  if (last.path.empty() && next.path == "[heap]") last.path = next.path;  // the heap continues .bss
  if (last.path != next.path) return false;
  last.to = next.to;
  return true;
}

/// Linux does not merge a mapping that fork() has copied with a new neighbour, so a branch can have more regions than a
/// run from the start. Fast mode merges them here, which would change the digests of other runs.
std::vector<MemoryRegion> proc_shown_regions(Kernel& kernel, const Thread& thread) {
  if (!kernel.is_fast && memory_of(thread.process).is_from_snapshot)
    kernel.why_inexact = "a program read the memory map of " + thread.process.name + " in /proc";
  std::vector<MemoryRegion> shown;
  for (MemoryRegion& region : regions_of(thread.tracee)) {
    if (region.path.starts_with("[v")) continue;  // the host's [vdso], [vvar] and [vsyscall], which programs do not use
    region.path = proc_mapped_path(kernel.files->parts(), region.path);
    if (!kernel.is_fast || shown.empty() || !merge_regions(shown.back(), region)) shown.push_back(std::move(region));
  }
  return shown;
}

/// The real mappings, without the devices, inodes and paths of the host.
template <bool with_counters> std::string proc_pid_maps(const ProcTask& task) {
  const Thread* const thread = first_live_thread(task.kernel, task.process);
  if (!thread) return {};
  std::string text;
  for (const MemoryRegion& region : proc_shown_regions(task.kernel, *thread)) {
    const bool is_file = region.has_file();
    text += string_printf("%08lx-%08lx %c%c%c%c %08lx %02x:00 %d %s\n", region.from, region.to,
                          region.is_readable ? 'r' : '-', region.is_writable ? 'w' : '-',
                          region.is_executable ? 'x' : '-', region.is_shared ? 's' : 'p', region.offset,
                          is_file ? root_mount.device_major : 0, is_file ? 1 : 0, region.path.c_str());
    if (with_counters)
      text += string_printf("Size: %lu kB\n", (region.to - region.from) / 1024) + proc_smaps_counters(0);
  }
  return text;
}

std::string proc_pid_mounts(const ProcTask&) {
  std::string text;
  for (const Mount& mount : mount_table)
    text += string_printf("%s %s %s rw,noatime 0 0\n", mount.source, mount.path, mount.type);
  return text;
}

std::string proc_pid_mountinfo(const ProcTask&) {
  std::string text;
  for (const Mount& mount : mount_table)
    text += string_printf("%d %d %u:%u / %s rw,noatime - %s %s rw\n", mount.id, mount.parent, mount.device_major,
                          mount.device_minor, mount.path, mount.type, mount.source);
  return text;
}

std::string proc_pid_comm(const ProcTask& task) { return task.comm() + "\n"; }

void set_proc_pid_comm(const ProcTask& task, std::string_view text) {
  if (!task.thread) throw Errno{EINVAL};
  task.thread->name = text.substr(0, std::min(longest_comm, text.find('\0')));
}

long integer_written_to_proc(std::string_view written) {
  const std::string text(written);
  char* end = nullptr;
  const long value = std::strtol(text.c_str(), &end, 0);
  if (end == text.c_str() || (*end != '\0' && *end != '\n')) throw Errno{EINVAL};
  return value;
}

std::string proc_pid_oom_score_adj(const ProcTask& task) {
  return string_printf("%d\n", settings_of(task.process).oom_score_adj);
}

void set_proc_pid_oom_score_adj(const ProcTask& task, std::string_view text) {
  constexpr long oom_score_adj_max = 1000;
  const long value = integer_written_to_proc(text);
  if (value < -oom_score_adj_max || value > oom_score_adj_max) throw Errno{EINVAL};
  if (value < 0) throw Errno{EACCES};
  change_settings(task.process).oom_score_adj = static_cast<int>(value);
}

std::string proc_pid_coredump_filter(const ProcTask& task) {
  return string_printf("%08x\n", settings_of(task.process).coredump_filter);
}

void set_proc_pid_coredump_filter(const ProcTask& task, std::string_view text) {
  constexpr unsigned defined_bits = 0x1ff;
  change_settings(task.process).coredump_filter = integer_written_to_proc(text) & defined_bits;
}

PseudoNodes proc_pid_fd(const ProcTask& task) {
  PseudoNodes nodes;
  for (const auto& [fd, entry] : task.process.descriptors.entries)
    nodes.emplace(std::to_string(fd), PseudoNode::link(entry.description->name(), entry.description));
  return nodes;
}

PseudoNodes proc_pid_fdinfo(const ProcTask& task) {
  PseudoNodes nodes;
  for (const auto& [fd, entry] : task.process.descriptors.entries) {
    const auto* const file = dynamic_cast<const OpenFile*>(entry.description.get());
    std::string text = string_printf("pos:\t%lu\nflags:\t0%o\nmnt_id:\t%d", file ? file->position : 0,
                                     entry.description->flags | (entry.closes_on_exec ? O_CLOEXEC : 0),
                                     file ? mount_of(*file->inode).id : 0);
    if (const auto* const pidfd = dynamic_cast<const Pidfd*>(entry.description.get()))
      text += string_printf("\nPid:\t%d", pidfd->process() ? pidfd->pid : -1);
    nodes.emplace(std::to_string(fd), text);
  }
  return nodes;
}

std::string proc_tid_children(const ProcTask& task) {
  std::string text;
  for (const Process& child : task.kernel.processes)
    if ((child.parent_thread != 0 ? child.parent_thread : child.parent) == task.id())
      text += string_printf("%d ", child.id);
  return text;
}

PseudoNodes proc_task_directory(const ProcTask&);

PseudoNodes proc_pid_task(const ProcTask& task) {
  PseudoNodes nodes;
  const auto add = [&](int tid) {
    nodes.emplace(std::to_string(tid),
                  ProcTaskId{task.kernel, task.process.id, tid, false}.directory(proc_task_directory));
  };
  add(task.process.id);
  for (const Thread& thread : task.kernel.threads)
    if (&thread.process == &task.process && !thread.has_ended) add(thread.id);
  return nodes;
}

PseudoNodes proc_task_directory(const ProcTask& task) {
  const Process& process = task.process;
  const ProcTaskId id{task.kernel, process.id, task.id(), task.is_whole_process};
  PseudoNodes nodes{
      {"cgroup", "0::/"},
      {"cmdline", id.file(proc_pid_strings<&Process::arguments>)},
      {"comm", id.file(proc_pid_comm, set_proc_pid_comm)},
      {"coredump_filter", id.file(proc_pid_coredump_filter, set_proc_pid_coredump_filter)},
      {"cpuset", "/"},
      {"cwd", PseudoNode::link(process.folder ? FileTree::path_of(*process.folder) : "/")},
      {"environ", id.file(proc_pid_strings<&Process::environment>)},
      {"exe", PseudoNode::link(process.program)},
      {"fd", id.directory(proc_pid_fd)},
      {"fdinfo", id.directory(proc_pid_fdinfo)},
      {"io", "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: 0\ncancelled_write_bytes: 0"},
      {"limits", id.file(proc_pid_limits)},
      {"loginuid", PseudoNode::text(std::to_string(task.kernel.init.credentials.user.real))},
      {"maps", id.file(proc_pid_maps<false>)},
      {"mountinfo", id.file(proc_pid_mountinfo)},
      {"mounts", id.file(proc_pid_mounts)},
      {"net", PseudoNode::directory([id] { return procfs_net(id.kernel); })},
      {"oom_score", 0},
      {"oom_score_adj", id.file(proc_pid_oom_score_adj, set_proc_pid_oom_score_adj)},
      {"root", PseudoNode::link("/")},
      {"smaps", id.file(proc_pid_maps<true>)},
      {"smaps_rollup", PseudoNode::text("00000000-7ffffffff000 ---p 00000000 00:00 0 [rollup]\n" +
                                        proc_smaps_counters(process_resident_kb))},
      {"stat", id.file(proc_pid_stat)},
      {"statm", string_printf("%ld %ld 0 0 0 0 0", process_size_kb / page_kb, process_resident_kb / page_kb)},
      {"status", id.file(proc_pid_status)}};
  if (task.is_whole_process) nodes.emplace("task", id.directory(proc_pid_task));
  else nodes.emplace("children", id.file(proc_tid_children));
  return nodes;
}

}  // namespace

PseudoNodes procfs_process(Kernel& kernel, int pid) {
  const auto task = ProcTaskId{kernel, pid, pid, true}.find();
  return task ? proc_task_directory(*task) : PseudoNodes{};
}

}  // namespace faultline::kernel
