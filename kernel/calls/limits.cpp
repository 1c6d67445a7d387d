// limits.cpp: the limits of resources, and how much of them a process has used.
#include <sys/times.h>

#include "kernel/calls/settings.hpp"
#include "kernel/core/countdown.hpp"
#include "kernel/core/system_profile.hpp"

namespace faultline::kernel {

rlimit limit_of(const Process& process, int resource) {
  const auto& limits = settings_of(process).limits;
  if (const auto found = limits.find(resource); found != limits.end()) return found->second;
  switch (resource) {
    case RLIMIT_NOFILE:
      return {static_cast<rlim_t>(process.descriptors.limit), Descriptors::most};
    case RLIMIT_STACK:
      return {8 << 20, RLIM_INFINITY};
    case RLIMIT_CORE:
      return {0, RLIM_INFINITY};
    case RLIMIT_MEMLOCK:
      return {8 << 20, 8 << 20};
    case RLIMIT_NICE:
    case RLIMIT_RTPRIO:
      return {0, 0};
    default:
      return {RLIM_INFINITY, RLIM_INFINITY};
  }
}

rusage usage_for(Duration cpu_time) {
  rusage usage{};
  usage.ru_utime = to_timeval(cpu_time);
  if (cpu_time > Duration::zero()) usage.ru_maxrss = process_resident_kb;
  return usage;
}

namespace {

// The real kernel lets the stack grow, so it must know the limit.
bool set_real_stack_limit(const Process& process, rlim_t size) {
  rlimit real{};
  if (prlimit(process.real_id, RLIMIT_STACK, nullptr, &real) != 0) return false;
  real.rlim_cur = size;
  return prlimit(process.real_id, RLIMIT_STACK, &real, nullptr) == 0;
}

void apply_limit(Call& call, Process& process, int resource, rlim_t value) {
  if (resource == RLIMIT_NOFILE) process.descriptors.limit = static_cast<int>(value);
  if (resource == RLIMIT_STACK && !set_real_stack_limit(process, value))
    call.lacks("for a larger stack than the host allows");
  const bool would_act =
      resource == RLIMIT_CPU || resource == RLIMIT_FSIZE || resource == RLIMIT_DATA || resource == RLIMIT_AS;
  if (would_act && value != RLIM_INFINITY) call.lacks("to limit CPU time, memory or the size of files");
  if (resource == RLIMIT_NPROC && value < threads_max) call.lacks("to limit the number of processes");
}

long exchange_limit(Call& call, int id, int resource, std::optional<Address> wanted_at, std::optional<Address> old_at) {
  const auto wanted = wanted_at ? call.tracee.get<rlimit>(*wanted_at) : rlimit{};
  Process* const process = id == 0 ? &call.process : call.kernel.find_process_of_thread(id);
  if (!process) return -ESRCH;
  if (resource < 0 || resource >= RLIMIT_NLIMITS) return -EINVAL;
  const rlimit old = limit_of(*process, resource);
  if (wanted_at) {
    if (wanted.rlim_cur > wanted.rlim_max) return -EINVAL;
    if (wanted.rlim_max > old.rlim_max || process == &call.kernel.init) return -EPERM;
    change_settings(*process).limits[resource] = wanted;
    apply_limit(call, *process, resource, wanted.rlim_cur);
  }
  if (old_at) call.tracee.put(*old_at, old);
  return 0;
}

long exchange_limit_of_process(Call& call) {
  const auto unless_null = [](Address address) { return address ? address : std::optional<Address>(); };
  return exchange_limit(call, call.integer(0), call.integer(1), unless_null(call.args[2]), unless_null(call.args[3]));
}

// These two agree with the clocks of CPU time, so that a loop which waits for CPU time ends.
long get_resource_usage(Call& call) {
  const int whose = call.integer(0);
  if (whose != RUSAGE_SELF && whose != RUSAGE_THREAD && whose != RUSAGE_CHILDREN) return -EINVAL;
  Duration used = call.process.children_cpu_time;
  if (whose == RUSAGE_SELF) used = call.process.cpu_time;
  if (whose == RUSAGE_THREAD) used = call.thread.cpu_time;
  call.tracee.put(call.args[1], usage_for(used));
  return 0;
}

long get_process_times(Call& call) {
  const Clocks& clocks = call.kernel.clocks;
  if (call.args[0])
    call.tracee.put(call.args[0],
                    tms{call.process.cpu_time / user_tick, 0, call.process.children_cpu_time / user_tick, 0});
  return clocks.read(CLOCK_MONOTONIC) / user_tick;
}

}  // namespace

Handlers limits_calls() {
  return {{SYS_getrlimit, [](Call& call) { return exchange_limit(call, 0, call.integer(0), {}, call.args[1]); }},
          {SYS_setrlimit, [](Call& call) { return exchange_limit(call, 0, call.integer(0), call.args[1], {}); }},
          {SYS_prlimit64, exchange_limit_of_process},
          {SYS_getrusage, get_resource_usage},
          {SYS_times, get_process_times}};
}

}  // namespace faultline::kernel
