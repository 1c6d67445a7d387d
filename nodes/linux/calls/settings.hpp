// settings.hpp: the limits of a process, and how its threads are to be scheduled.
#pragma once
#include <sched.h>
#include <sys/resource.h>

#include "nodes/linux/calls/call.hpp"

namespace faultline::nodes::os {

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
};

inline const ProcessSettings& settings_of(const Process& process) {
  static const ProcessSettings usual;
  return process.settings ? *process.settings : usual;
}

/// Gives the process a copy of its own, because it may share its settings with its parent and its children.
inline ProcessSettings& change_settings(Process& process) {
  const auto copy = std::make_shared<ProcessSettings>(settings_of(process));
  process.settings = copy;
  return *copy;
}

}  // namespace faultline::nodes::os
