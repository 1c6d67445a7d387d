// timers.hpp: what other calls need to know about clocks and timers.
#pragma once
#include "kernel/calls/call.hpp"

namespace faultline::kernel {

/// Whether the clock shows the CPU time of a process or of a thread.
inline bool is_cpu_clock(int clock) {
  return clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
}
/// Returns the clock that an argument names. Throws Errno{EINVAL} if there is none.
int clock_argument(const Call&, std::size_t index);

/// After execve, which keeps only the timers of alarm and setitimer.
void forget_posix_timers(Process&);

}  // namespace faultline::kernel
