// time.cpp: reads the clocks, and sleeps.
#include <sys/timex.h>

#include "kernel/calls/timers.hpp"
#include "kernel/core/countdown.hpp"

namespace faultline::kernel {
namespace {

// Linux lets a sleep last 50 us longer. Without that, the monitor thread of Go would wake three times as often.
constexpr Duration sleep_slack = 50us;
constexpr Duration slack_of_go_monitor = 5ms;  // in fast mode

// A negative clock has the id of a thread (bit 2) or of a process, and the kind of CPU time (bits 0 and 1).
int id_in_cpu_clock(int clock) { return ~(clock >> 3); }

/// The clock is a result of clock_argument().
Duration read_cpu_clock(const Call& call, int clock) {
  const bool is_of_thread = clock < 0 ? (clock & 4) != 0 : clock == CLOCK_THREAD_CPUTIME_ID;
  const int id = clock < 0 ? id_in_cpu_clock(clock) : 0;
  if (id == 0) return is_of_thread ? call.thread.cpu_time : call.process.cpu_time;
  return is_of_thread ? call.kernel.find_thread(id)->cpu_time : call.kernel.find_process(id)->cpu_time;
}

long read_clock_call(Call& call) {
  const int clock = clock_argument(call, 0);
  const Duration shown = is_cpu_clock(clock) ? read_cpu_clock(call, clock) : call.kernel.clocks.read(clock);
  call.tracee.put(call.args[1], to_timespec(shown));
  return 0;
}

long read_time_of_day(Call& call) {
  if (call.args[0]) call.tracee.put(call.args[0], to_timeval(call.kernel.clocks.read(CLOCK_REALTIME)));
  if (call.args[1]) call.tracee.put(call.args[1], std::array<int, 2>{});
  return 0;
}

long read_seconds(Call& call) {
  const time_t seconds = call.kernel.clocks.read(CLOCK_REALTIME) / 1s;
  if (call.args[0]) call.tracee.put(call.args[0], seconds);
  return seconds;
}

long read_clock_resolution(Call& call) {
  clock_argument(call, 0);
  if (call.args[1]) call.tracee.put(call.args[1], timespec{0, 1});
  return 0;
}

long refuse_to_set_clock(Call& call) {
  if (call.integer(0) != CLOCK_REALTIME) return -EINVAL;
  to_duration(call.tracee.get<timespec>(call.args[1]));
  return -EPERM;
}

// The clock says that it is synchronized, because a real one does not know of its error either.
long read_clock_state(Call& call, Address address) {
  std::string bytes = call.tracee.read(address, sizeof(timex));
  unsigned modes = 0;
  bytes.copy(reinterpret_cast<char*>(&modes), sizeof modes);
  if (modes != 0 && modes != ADJ_OFFSET_SS_READ) return -EPERM;
  timex state;
  std::fill_n(reinterpret_cast<char*>(&state), sizeof state, 0);
  state.modes = modes, state.status = STA_PLL, state.constant = 2, state.precision = 1, state.tick = 10'000;
  state.tolerance = 500 << 16, state.time = to_timeval(call.kernel.clocks.read(CLOCK_REALTIME));
  call.tracee.put(address, state);
  return TIME_OK;
}

long adjust_named_clock(Call& call) {
  return clock_argument(call, 0) == CLOCK_REALTIME ? read_clock_state(call, call.args[1]) : -EOPNOTSUPP;
}

/// Go's monitor thread (sysmon) sleeps for 20 us at a time after each wakeup, which causes a third of a Go server's
/// stops. Go itself lets it sleep for up to 10 ms. With one CPU it stays prompt, because only it can then hand the CPU
/// of a blocked syscall to another goroutine. Other sleeps keep their length, because a program's pace may depend on
/// them.
bool is_nap_of_go_monitor(const Call& call, Duration time, Address remaining) {
  return call.number == SYS_nanosleep && time == 20us && remaining == 0 && call.kernel.setup.cpus > 1;
}

long sleep_for_duration(Call& call, Address wanted, Address remaining) {
  // Only the deadline of the first try counts, so a later one need not read the memory of the program.
  const Duration time = call.has_waited() ? Duration{} : to_duration(call.tracee.get<timespec>(wanted));
  const bool is_slowed = call.kernel.is_fast && is_nap_of_go_monitor(call, time, remaining);
  const Duration slack = is_slowed ? slack_of_go_monitor : sleep_slack;
  const Deadline end = call.has_waited() ? *call.thread.wait->deadline : call.kernel.clocks.after(time + slack);
  const long result = call.wait([] { return false; }, end);
  if (result == -EINTR && remaining)
    call.tracee.put(remaining, to_timespec(time_until(call.kernel.clocks, {end.at - sleep_slack})));
  return result;
}

long sleep_on_clock(Call& call) {
  const int clock = clock_argument(call, 0);
  if (clock == CLOCK_MONOTONIC_RAW || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_MONOTONIC_COARSE ||
      clock == CLOCK_THREAD_CPUTIME_ID)
    return -EOPNOTSUPP;
  if (is_cpu_clock(clock)) return call.lacks("with a clock of CPU time", EINVAL);
  if (!(call.integer(1) & TIMER_ABSTIME)) return sleep_for_duration(call, call.args[2], call.args[3]);
  const Duration shown = to_duration(call.tracee.get<timespec>(call.args[2]));
  return call.wait([] { return false; }, call.kernel.clocks.when_shows(clock, shown));
}

}  // namespace

int clock_argument(const Call& call, std::size_t index) {
  const int clock = call.integer(index);
  // The clocks that wake a computer need a device which machines do not have.
  if (clock > CLOCK_BOOTTIME && clock != CLOCK_TAI) throw Errno{EINVAL};
  if (clock >= 0) return clock;
  const int id = id_in_cpu_clock(clock);
  const Thread* const thread = call.kernel.find_thread(id);
  const bool exists = clock & 4 ? thread && &thread->process == &call.process : call.kernel.find_process(id) != nullptr;
  if ((clock & 3) == 3 || (id != 0 && !exists)) throw Errno{EINVAL};
  return clock;
}

Handlers time_calls() {
  return {{SYS_clock_gettime, read_clock_call},
          {SYS_gettimeofday, read_time_of_day},
          {SYS_time, read_seconds},
          {SYS_clock_getres, read_clock_resolution},
          {SYS_clock_settime, refuse_to_set_clock},
          {SYS_adjtimex, [](Call& call) { return read_clock_state(call, call.args[0]); }},
          {SYS_clock_adjtime, adjust_named_clock},
          {SYS_nanosleep, [](Call& call) { return sleep_for_duration(call, call.args[0], call.args[1]); }},
          {SYS_clock_nanosleep, sleep_on_clock}};
}

}  // namespace faultline::kernel
