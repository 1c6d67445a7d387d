// timers.cpp: timers that send signals: alarm, setitimer and the timers of POSIX.
#include "kernel/calls/timers.hpp"

#include <bit>

#include "kernel/core/countdown.hpp"
#include "kernel/core/signals.hpp"

namespace faultline::kernel {

/// It belongs to its process, and so ends with it.
class SignalTimer final : public Alarm {
 public:
  SignalTimer(Kernel& kernel, Process& process, int signal) : kernel_(kernel), process_(process) {
    info.si_signo = signal, info.si_code = SI_KERNEL;
  }

  std::optional<Time> due() const override {
    if (!countdown.next || process_.status || info.si_signo == 0) return std::nullopt;
    return std::max(kernel_.clocks.time_of(*countdown.next), rests_until_);
  }

  void ring() override {
    const std::uint64_t count = countdown.take(kernel_.clocks);
    rests_until_ = kernel_.clocks.now + shortest_period;
    Thread* const receiver = thread == 0 ? nullptr : kernel_.find_thread(thread);
    if (count == 0 || (thread != 0 && !receiver)) return;
    siginfo_t sent = info;
    if (info.si_code == SI_TIMER) {
      // The kernel adds an expiry to the signal that is still pending.
      const PendingSignals& pending = receiver ? receiver->signals->pending : process_.signals->pending;
      const bool is_pending = pending.has_signal_of_timer(info.si_timerid);
      sent.si_overrun = static_cast<int>(std::min<std::uint64_t>(count - 1, INT_MAX));
      info.si_overrun =
          static_cast<int>(std::min<std::uint64_t>(is_pending ? info.si_overrun + count : count - 1, INT_MAX));
    }
    if (receiver) kernel_.send_signal(*receiver, sent);
    else kernel_.send_signal(process_, sent);
  }

  siginfo_t info{};  ///< of its last signal. The number 0 means that it sends none
  int clock = CLOCK_MONOTONIC;
  int thread = 0;  ///< that gets the signal; 0: the process
  Countdown countdown;

 private:
  static constexpr Duration shortest_period = 20us;  // so that a tiny interval leaves the program time to run

  Kernel& kernel_;
  Process& process_;
  Time rests_until_{};
};

struct ProcessTimers {
  std::array<std::shared_ptr<SignalTimer>, 3> intervals{};  ///< by ITIMER_REAL and so on
  std::map<int, std::shared_ptr<SignalTimer>> of_posix{};
  int next_id = 0;
};

namespace {

constexpr std::size_t most_posix_timers = 4096;

ProcessTimers& timers_of(Process& process) {
  if (!process.timers) process.timers = std::make_shared<ProcessTimers>();
  return *process.timers;
}

std::shared_ptr<SignalTimer> make_signal_timer(Call& call, int signal) {
  auto timer = std::make_shared<SignalTimer>(call.kernel, call.process, signal);
  call.kernel.add_alarm(timer);
  return timer;
}

// Returns the setting that it had.
itimerspec restart_timer(Call& call, SignalTimer& timer, bool is_absolute, const itimerspec& wanted) {
  const itimerspec before = timer.countdown.setting(call.kernel.clocks);
  timer.countdown = Countdown::start(call.kernel.clocks, timer.clock, is_absolute, wanted);
  if (!timer.countdown.next) timer.countdown.interval = {};
  // It runs like the monotonic clock, and so expires earlier than on Linux.
  if (timer.countdown.next && is_cpu_clock(timer.clock)) call.lacks("for a timer of CPU time");
  return before;
}

// ---- alarm and setitimer

SignalTimer& interval_timer(Call& call, int which) {
  constexpr std::array signals{SIGALRM, SIGVTALRM, SIGPROF};
  if (which < 0 || which >= std::ssize(signals)) throw Errno{EINVAL};
  std::shared_ptr<SignalTimer>& timer = timers_of(call.process).intervals[which];
  if (!timer) timer = make_signal_timer(call, signals[which]);
  if (which != ITIMER_REAL) timer->clock = CLOCK_PROCESS_CPUTIME_ID;
  return *timer;
}

// It rounds up, because a value of zero says that the timer is off.
itimerval to_itimerval(const itimerspec& setting) {
  return {to_timeval(to_duration(setting.it_interval)), to_timeval(to_duration(setting.it_value) + 999ns)};
}

timespec widen_timeval(const timeval& time) {
  if (time.tv_usec < 0 || time.tv_usec >= 1'000'000) throw Errno{EINVAL};
  return {time.tv_sec, time.tv_usec * 1000};
}

long set_interval_timer(Call& call) {
  const auto wanted = call.args[1] ? call.tracee.get<itimerval>(call.args[1]) : itimerval{};
  const itimerspec before = restart_timer(call, interval_timer(call, call.integer(0)), false,
                                          {widen_timeval(wanted.it_interval), widen_timeval(wanted.it_value)});
  if (call.args[2]) call.tracee.put(call.args[2], to_itimerval(before));
  return 0;
}

long get_interval_timer(Call& call) {
  call.tracee.put(call.args[1],
                  to_itimerval(interval_timer(call, call.integer(0)).countdown.setting(call.kernel.clocks)));
  return 0;
}

long set_alarm_in_seconds(Call& call) {
  const itimerspec wanted{{}, {static_cast<unsigned>(call.args[0]), 0}};
  const Duration left = to_duration(restart_timer(call, interval_timer(call, ITIMER_REAL), false, wanted).it_value);
  return left == Duration{} ? 0 : std::max<long>((left + 500ms) / 1s, 1);
}

// ---- the timers of POSIX

// The first fields of sigevent.
struct TimerNotification {
  std::uint64_t value;
  int signal, kind, thread;
};

void check_notification(const Call& call, const TimerNotification& wanted) {
  if (wanted.kind == SIGEV_NONE) return;
  if (wanted.signal < 1 || wanted.signal > last_signal) throw Errno{EINVAL};
  if (wanted.kind == SIGEV_SIGNAL || wanted.kind == SIGEV_THREAD) return;
  const Thread* const thread = call.kernel.find_thread(wanted.thread);
  if (wanted.kind != SIGEV_THREAD_ID || !thread || &thread->process != &call.process) throw Errno{EINVAL};
}

long create_posix_timer(Call& call) {
  if (call.integer(0) == CLOCK_REALTIME_ALARM || call.integer(0) == CLOCK_BOOTTIME_ALARM) return -EOPNOTSUPP;
  const int clock = clock_argument(call, 0);
  if (clock == CLOCK_MONOTONIC_RAW || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_MONOTONIC_COARSE)
    return -EOPNOTSUPP;
  ProcessTimers& timers = timers_of(call.process);
  if (timers.of_posix.size() >= most_posix_timers || timers.next_id == INT_MAX) return -EAGAIN;
  const int id = timers.next_id++;
  const auto wanted = call.args[1] ? call.tracee.get<TimerNotification>(call.args[1])
                                   : TimerNotification{static_cast<std::uint64_t>(id), SIGALRM, SIGEV_SIGNAL, 0};
  check_notification(call, wanted);
  call.tracee.put(call.args[2], id);
  auto timer = make_signal_timer(call, wanted.kind == SIGEV_NONE ? 0 : wanted.signal);
  timer->clock = clock;
  if (wanted.kind == SIGEV_THREAD_ID) timer->thread = wanted.thread;
  timer->info.si_code = SI_TIMER, timer->info.si_timerid = id,
  timer->info.si_value = std::bit_cast<sigval>(wanted.value);
  timers.of_posix[id] = std::move(timer);
  return 0;
}

SignalTimer& posix_timer(Call& call) {
  const auto& timers = timers_of(call.process).of_posix;
  const auto found = timers.find(call.integer(0));
  if (found == timers.end()) throw Errno{EINVAL};
  return *found->second;
}

long set_posix_timer(Call& call) {
  if (call.args[2] == 0) return -EINVAL;
  const auto wanted = call.tracee.get<itimerspec>(call.args[2]);
  SignalTimer& timer = posix_timer(call);
  const itimerspec before = restart_timer(call, timer, (call.integer(1) & TIMER_ABSTIME) != 0, wanted);
  timer.info.si_overrun = 0;
  if (call.args[3]) call.tracee.put(call.args[3], before);
  return 0;
}

long get_posix_timer(Call& call) {
  call.tracee.put(call.args[1], posix_timer(call).countdown.setting(call.kernel.clocks));
  return 0;
}

long delete_posix_timer(Call& call) { return timers_of(call.process).of_posix.erase(call.integer(0)) ? 0 : -EINVAL; }

}  // namespace

void forget_posix_timers(Process& process) {
  if (process.timers) process.timers->of_posix.clear();
}

Handlers timers_calls() {
  return {{SYS_alarm, set_alarm_in_seconds},
          {SYS_setitimer, set_interval_timer},
          {SYS_getitimer, get_interval_timer},
          {SYS_timer_create, create_posix_timer},
          {SYS_timer_settime, set_posix_timer},
          {SYS_timer_gettime, get_posix_timer},
          {SYS_timer_getoverrun, [](Call& call) -> long { return posix_timer(call).info.si_overrun; }},
          {SYS_timer_delete, delete_posix_timer}};
}

}  // namespace faultline::kernel
