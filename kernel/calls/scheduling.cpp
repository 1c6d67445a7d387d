// scheduling.cpp: processors, policies and priorities, as an ordinary user can read and set them.
#include "kernel/calls/settings.hpp"
#include "kernel/core/clocks.hpp"

namespace faultline::kernel {
namespace {

/// It may be the first thread of a process, and have ended.
struct ScheduledThread {
  Process& process;
  int id;
};

ScheduledThread scheduled_thread(const Call& call, int id) {
  if (id == 0) return {call.process, call.thread.id};
  Process* const process = call.kernel.find_process_of_thread(id);
  if (!process) throw Errno{ESRCH};
  return {*process, id};
}

// The calls whose names begin with sched_ refuse a negative id.
ScheduledThread first_argument_thread(const Call& call) {
  if (call.integer(0) < 0) throw Errno{EINVAL};
  return scheduled_thread(call, call.integer(0));
}

const SchedulingAttributes& attributes_of(const ScheduledThread& thread) {
  return scheduling_of(thread.process, thread.id);
}

SchedulingAttributes& change_attributes(const Call& call, const ScheduledThread& thread) {
  ProcessSettings& settings = change_settings(thread.process);
  std::erase_if(settings.thread_attributes, [&](const auto& entry) { return !call.kernel.find_thread(entry.first); });
  if (thread.id != thread.process.id)
    return settings.thread_attributes.try_emplace(thread.id, settings.attributes).first->second;
  for (const Thread& other : call.kernel.threads)
    if (&other.process == &thread.process && other.id != thread.id)
      settings.thread_attributes.try_emplace(other.id, settings.attributes);
  return settings.attributes;
}

// ---- processors

std::string mask_of_all_cpus(const Call& call) {
  const std::size_t count = call.kernel.setup.cpus;
  std::string mask((count + 63) / 64 * sizeof(long), 0);
  for (std::size_t cpu = 0; cpu < count; ++cpu) mask[cpu / 8] = static_cast<char>(mask[cpu / 8] | 1 << cpu % 8);
  return mask;
}

std::string cpu_mask_of(const Call& call, const ScheduledThread& thread) {
  return attributes_of(thread).cpus.empty() ? mask_of_all_cpus(call) : attributes_of(thread).cpus;
}

long get_affinity(Call& call) {
  const auto size = static_cast<unsigned>(call.args[1]);
  if (size % sizeof(long) != 0 || size < mask_of_all_cpus(call).size()) return -EINVAL;
  const std::string mask = cpu_mask_of(call, scheduled_thread(call, call.integer(0)));
  call.tracee.write(call.args[2], mask);
  return std::ssize(mask);
}

long set_affinity(Call& call) {
  std::string mask = mask_of_all_cpus(call);
  std::string wanted =
      call.tracee.read(call.args[2], std::min<std::size_t>(static_cast<unsigned>(call.args[1]), mask.size()));
  wanted.resize(mask.size());
  const ScheduledThread thread = scheduled_thread(call, call.integer(0));
  for (std::size_t i = 0; i < mask.size(); ++i) mask[i] = static_cast<char>(mask[i] & wanted[i]);
  if (mask.find_first_not_of('\0') == std::string::npos) return -EINVAL;
  change_attributes(call, thread).cpus = mask;
  return 0;
}

long get_current_cpu(Call& call) {
  const std::string mask = cpu_mask_of(call, scheduled_thread(call, 0));
  unsigned cpu = 0;
  while (cpu + 1 < call.kernel.setup.cpus && (mask[cpu / 8] >> cpu % 8 & 1) == 0) ++cpu;
  if (call.args[0]) call.tracee.put(call.args[0], cpu);
  if (call.args[1]) call.tracee.put(call.args[1], 0U);
  return 0;
}

// ---- policies

// Throws Errno{EINVAL} if there is no such policy.
bool is_real_time_policy(int policy) {
  if (policy == SCHED_FIFO || policy == SCHED_RR) return true;
  if (policy == SCHED_OTHER || policy == SCHED_BATCH || policy == SCHED_IDLE || policy == SCHED_DEADLINE) return false;
  throw Errno{EINVAL};
}

long set_policy(Call& call, int policy, Address parameters) {
  if (parameters == 0) return -EINVAL;
  const int priority = call.tracee.get<int>(parameters), plain = policy & ~SCHED_RESET_ON_FORK;
  const ScheduledThread thread = first_argument_thread(call);
  if (is_real_time_policy(plain)) return priority >= 1 && priority <= 99 ? -EPERM : -EINVAL;
  if (priority != 0 || plain == SCHED_DEADLINE) return -EINVAL;
  change_attributes(call, thread).policy = policy;
  return 0;
}

long set_policy_parameters(Call& call) {
  return set_policy(call, attributes_of(first_argument_thread(call)).policy, call.args[1]);
}

long get_policy_parameters(Call& call) {
  if (call.args[1] == 0) return -EINVAL;
  first_argument_thread(call);
  call.tracee.put(call.args[1], 0);
  return 0;
}

long get_time_slice(Call& call) {
  first_argument_thread(call);
  call.tracee.put(call.args[1], to_timespec(4ms));
  return 0;
}

// ---- priorities

// `kind` is PRIO_PROCESS, PRIO_PGRP or PRIO_USER. The result is not empty.
std::vector<ScheduledThread> prioritized_threads(const Call& call, int kind, int id) {
  if (kind == PRIO_PROCESS) return {scheduled_thread(call, id)};
  if (kind != PRIO_PGRP && kind != PRIO_USER) throw Errno{EINVAL};
  const auto id_of = [kind](const Process& process) {
    return kind == PRIO_USER ? static_cast<int>(process.credentials.user.real) : process.group;
  };
  std::vector<ScheduledThread> found;
  for (const Thread& thread : call.kernel.threads) {
    const bool is_meant = id_of(thread.process) == (id == 0 ? id_of(call.process) : id);
    if (is_meant && !thread.has_ended) found.push_back({thread.process, thread.id});
  }
  if (found.empty()) throw Errno{ESRCH};
  return found;
}

long get_nice(Call& call) {
  int least = 19;
  for (const ScheduledThread& thread : prioritized_threads(call, call.integer(0), call.integer(1)))
    least = std::min(least, attributes_of(thread).nice);
  return 20 - least;
}

long set_nice(Call& call) {
  const int nice = std::clamp(call.integer(2), -20, 19);
  long result = 0;
  for (const ScheduledThread& thread : prioritized_threads(call, call.integer(0), call.integer(1))) {
    if (nice < attributes_of(thread).nice) result = -EACCES;
    else change_attributes(call, thread).nice = nice;
  }
  return result;
}

// The calls for the priority at the disk count their kinds from 1.
std::vector<ScheduledThread> disk_prioritized_threads(const Call& call) {
  return prioritized_threads(call, static_cast<int>(call.args[0] - 1), call.integer(1));
}

long set_disk_priority(Call& call) {
  constexpr int real_time = 1, idle = 3;
  const int priority = call.integer(2) & 0xffff, kind = priority >> 13;
  if (kind == real_time) return -EPERM;
  if (kind > idle || (kind == 0 && priority != 0)) return -EINVAL;
  for (const ScheduledThread& thread : disk_prioritized_threads(call))
    change_attributes(call, thread).disk_priority = priority;
  return 0;
}

}  // namespace

Handlers scheduling_calls() {
  return {
      {SYS_sched_getaffinity, get_affinity},
      {SYS_sched_setaffinity, set_affinity},
      {SYS_getcpu, get_current_cpu},
      {SYS_sched_getscheduler, [](Call& call) -> long { return attributes_of(first_argument_thread(call)).policy; }},
      {SYS_sched_setscheduler, [](Call& call) { return set_policy(call, call.integer(1), call.args[2]); }},
      {SYS_sched_getparam, get_policy_parameters},
      {SYS_sched_setparam, set_policy_parameters},
      {SYS_sched_get_priority_min, [](Call& call) { return is_real_time_policy(call.integer(0)) ? 1L : 0L; }},
      {SYS_sched_get_priority_max, [](Call& call) { return is_real_time_policy(call.integer(0)) ? 99L : 0L; }},
      {SYS_sched_rr_get_interval, get_time_slice},
      {SYS_getpriority, get_nice},
      {SYS_setpriority, set_nice},
      {SYS_ioprio_get,
       [](Call& call) -> long { return attributes_of(disk_prioritized_threads(call)[0]).disk_priority; }},
      {SYS_ioprio_set, set_disk_priority}};
}

}  // namespace faultline::kernel
