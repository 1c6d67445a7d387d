// settings.hpp: the limits of a process, and how its threads are to be scheduled.
#pragma once
#include <sched.h>
#include <sys/resource.h>

#include "kernel/calls/call.hpp"

namespace faultline::kernel {

/// A program can read these again. They do not change the order of threads, which only the seed chooses.
struct SchedulingAttributes {
  int nice = 0;
  int policy = SCHED_OTHER;
  int disk_priority = 0;
  std::string cpus{};  ///< the mask of sched_setaffinity; empty: all
};

struct ProcessSettings {
  std::map<int, rlimit> limits{};                           ///< by resource: those that were set
  SchedulingAttributes attributes{};                        ///< of the first thread. New threads have them too
  std::map<int, SchedulingAttributes> thread_attributes{};  ///< by id: of the threads that differ
  unsigned personality = 0;
  bool keeps_capabilities = false;
  // These have no effect, but a program can read them again. The defaults are those of Linux.
  static constexpr long default_timer_slack = 50'000;
  long timer_slack = default_timer_slack;
  bool is_dumpable = true, disables_thp = false;
  int oom_score_adj = 0;
  unsigned coredump_filter = 0x33;
};

inline const ProcessSettings& settings_of(const Process& process) {
  static const ProcessSettings usual;
  return process.settings ? *process.settings : usual;
}

inline const SchedulingAttributes& scheduling_of(const Process& process, int thread) {
  const ProcessSettings& settings = settings_of(process);
  const auto found = settings.thread_attributes.find(thread);
  return found == settings.thread_attributes.end() ? settings.attributes : found->second;
}

// calls/limits.cpp defines these.
rlimit limit_of(const Process&, int resource);
rusage usage_for(Duration cpu_time);

/// Gives the process a copy of its own, because it may share its settings with its parent and its children.
inline ProcessSettings& change_settings(Process& process) {
  const auto copy = std::make_shared<ProcessSettings>(settings_of(process));
  process.settings = copy;
  return *copy;
}

}  // namespace faultline::kernel
