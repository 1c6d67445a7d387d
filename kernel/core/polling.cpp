#include "kernel/core/polling.hpp"

#include <sys/syscall.h>

#include <algorithm>

namespace faultline::kernel {
namespace {

constexpr std::int64_t free_polling_rounds = 100;  // more than the spin phase of a lock needs
constexpr Duration growth_of_polling_round = 1us;
// A thread that yields is waiting, so only the delay until it sees an input limits its rounds. One that merely polls
// may be an event loop that computes in between, so its rounds take no longer than on a slow real machine.
constexpr Duration longest_round_with_yield = 1ms, longest_round_without_yield = 20us;
// A loop that reads a clock may also be working, so it is slowed down later and more gently. A round is one stop, or
// 100 reads of the vDSO. A wait of T takes sqrt(2 T / growth) longer rounds, such as 6,300 for 4 s, and ends at most
// one round late.
constexpr std::int64_t free_clock_rounds = 2000;
constexpr Duration growth_of_clock_round = 200ns;
constexpr std::int64_t notable_rounds = 1000;
constexpr Duration shortest_polling_pause = 100us;  // each pause is an event of the run, so shorter ones are combined
constexpr long calls_that_read_files[] = {SYS_open,       SYS_openat, SYS_read,  SYS_pread64, SYS_close,
                                          SYS_fstat,      SYS_statx,  SYS_lseek, SYS_ioctl,   SYS_fcntl,
                                          SYS_newfstatat, SYS_dup2,   SYS_dup3};
constexpr int most_calls_to_read_file = 24;

}  // namespace

void PollingBackoff::note_clock_file_read() {
  note_clock_read();
  calls_of_clock_file_ = most_calls_to_read_file;
}

Duration PollingBackoff::after_syscall(long number, const Arguments& args, long result) {
  if (calls_of_clock_file_ > 0 && std::ranges::contains(calls_that_read_files, number)) {
    --calls_of_clock_file_;
    return after_idle_stop();
  }
  switch (number) {
    case SYS_sched_yield:
      return after_yield();
    case SYS_clock_gettime:
    case SYS_gettimeofday:
    case SYS_time:
    case SYS_times:
    case SYS_getrusage:
    case SYS_sysinfo:
    case SYS_adjtimex:
    case SYS_clock_adjtime:
    case SYS_getitimer:
    case SYS_timer_gettime:
    case SYS_timerfd_gettime:
      note_clock_read();
      return after_idle_stop();
    case SYS_getpid:
    case SYS_gettid:
    case SYS_rt_sigprocmask:
      return after_idle_stop();
    case SYS_nanosleep:
    case SYS_clock_nanosleep:
    case SYS_waitid:
    case SYS_poll:
    case SYS_ppoll:
    case SYS_select:
    case SYS_pselect6:
      if (result == 0) return after_empty_poll(number, 0);
      break;
    case SYS_epoll_wait:
    case SYS_epoll_pwait:
    case SYS_epoll_pwait2:
    case SYS_wait4:
      if (result == 0) return after_empty_poll(number, static_cast<int>(args[0]));
      break;
    default:
      if (result == -EAGAIN) return after_empty_poll(number, static_cast<int>(args[0]));
      if (result == -ENOENT) return after_empty_poll(number, 0);
  }
  *this = {};
  return {};
}

Duration PollingBackoff::after_yield() { return end_round(longest_round_with_yield); }

Duration PollingBackoff::after_idle_stop() {
  if (!std::exchange(has_read_clock_, false) || ++clock_rounds_ <= free_clock_rounds) return {};
  return owe((clock_rounds_ - free_clock_rounds) * growth_of_clock_round);
}

bool PollingBackoff::has_reached_limit() const {
  return std::max(rounds_ - free_polling_rounds, clock_rounds_ - free_clock_rounds) >= notable_rounds;
}

Duration PollingBackoff::after_empty_poll(long number, int object) {
  const Duration pause = polled_.contains({number, object}) ? end_round(longest_round_without_yield) : Duration{};
  polled_.emplace(number, object);
  return pause;
}

Duration PollingBackoff::end_round(Duration longest) {
  polled_.clear();
  clock_rounds_ = 0;
  if (++rounds_ <= free_polling_rounds) return {};
  return owe(std::min((rounds_ - free_polling_rounds) * growth_of_polling_round, longest));
}

Duration PollingBackoff::owe(Duration time) {
  owed_ += time;
  return owed_ < shortest_polling_pause ? Duration{} : std::exchange(owed_, {});
}

}  // namespace faultline::kernel
