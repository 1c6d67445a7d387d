#include "nodes/linux/kernel/polling.hpp"

#include <sys/syscall.h>

#include <algorithm>

namespace faultline::nodes::os {
namespace {

constexpr std::uint64_t free_polling_rounds = 100;  // more than the spin phase of a lock needs
// A thread that yields is waiting. One that only polls may be an event loop that computes between its polls, so 10,000
// of its rounds add only 0.5 s.
constexpr Duration growth_per_yield = 1us, growth_per_poll = 10ns;
constexpr Duration longest_polling_round = 1ms;     // bounds the delay until the thread sees an input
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
  }
  *this = {};
  return {};
}

Duration PollingBackoff::after_yield() { return end_round(growth_per_yield); }

Duration PollingBackoff::after_empty_poll(long number, int object) {
  const Duration pause = polled_.contains({number, object}) ? end_round(growth_per_poll) : Duration{};
  polled_.emplace(number, object);
  return pause;
}

Duration PollingBackoff::end_round(Duration growth) {
  polled_.clear();
  if (++rounds_ <= free_polling_rounds) return {};
  per_round_ = std::min(per_round_ + growth, longest_polling_round);
  owed_ += per_round_;
  return owed_ < shortest_polling_pause ? Duration{} : std::exchange(owed_, {});
}

}  // namespace faultline::nodes::os
