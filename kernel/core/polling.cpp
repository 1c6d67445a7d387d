#include "kernel/core/polling.hpp"

#include <sys/syscall.h>

#include <algorithm>

namespace faultline::nodes::os {
namespace {

constexpr std::int64_t free_polling_rounds = 100;  // more than the spin phase of a lock needs
constexpr Duration growth_of_polling_round = 1us;
// A thread that yields is waiting, so only the delay until it sees an input limits its rounds. One that merely polls
// may be an event loop that computes in between, so its rounds take no longer than on a slow real machine.
constexpr Duration longest_round_with_yield = 1ms, longest_round_without_yield = 20us;
constexpr Duration shortest_polling_pause = 100us;  // each pause is an event of the run, so shorter ones are combined

}  // namespace

Duration PollingBackoff::after_syscall(long number, const Arguments& args, long result) {
  switch (number) {
    case SYS_sched_yield:
      return after_yield();
    case SYS_clock_gettime:  // these are no sign of progress
    case SYS_gettimeofday:
    case SYS_getrusage:
    case SYS_getpid:
    case SYS_gettid:
    case SYS_rt_sigprocmask:
      return {};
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

bool PollingBackoff::has_reached_limit() const {
  return (rounds_ - free_polling_rounds) * growth_of_polling_round >= longest_round_with_yield;
}

Duration PollingBackoff::after_empty_poll(long number, int object) {
  const Duration pause = polled_.contains({number, object}) ? end_round(longest_round_without_yield) : Duration{};
  polled_.emplace(number, object);
  return pause;
}

Duration PollingBackoff::end_round(Duration longest) {
  polled_.clear();
  if (++rounds_ <= free_polling_rounds) return {};
  owed_ += std::min((rounds_ - free_polling_rounds) * growth_of_polling_round, longest);
  return owed_ < shortest_polling_pause ? Duration{} : std::exchange(owed_, {});
}

}  // namespace faultline::nodes::os
