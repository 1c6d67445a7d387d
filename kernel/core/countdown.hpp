// countdown.hpp: what all kinds of timers have in common.
#pragma once
#include <sys/time.h>

#include "kernel/core/clocks.hpp"

namespace faultline::kernel {

inline timeval to_timeval(Duration time) { return {time / 1s, time % 1s / 1us}; }

/// Zero if the deadline is over.
inline Duration time_until(const Clocks& clocks, const Deadline& deadline) {
  return std::max(clocks.time_of(deadline) - clocks.now, Duration{});
}

/// A timer that expires once, or again after each interval.
struct Countdown {
  std::optional<Deadline> next{};
  Duration interval{};

  /// A step of the wall clock moves only absolute times. Throws Errno{EINVAL}.
  static Countdown start(const Clocks& clocks, int clock, bool is_absolute, const itimerspec& wanted) {
    const Duration value = to_duration(wanted.it_value), interval = to_duration(wanted.it_interval);
    if (value == Duration{}) return {std::nullopt, interval};
    return {is_absolute ? clocks.when_shows(clock, value) : clocks.after(value), interval};
  }

  bool has_expired(const Clocks& clocks) const { return next && clocks.is_over(*next); }

  /// Returns how often it has expired since the last call.
  std::uint64_t take(const Clocks& clocks) {
    if (!has_expired(clocks)) return 0;
    if (interval == Duration{}) {
      next.reset();
      return 1;
    }
    const std::int64_t count = (clocks.now - clocks.time_of(*next)) / interval + 1;
    next->at += count * interval;
    return count;
  }

  /// As timer_gettime gives it.
  itimerspec setting(const Clocks& clocks) const {
    Countdown later = *this;
    later.take(clocks);
    return {to_timespec(interval), to_timespec(later.next ? time_until(clocks, *later.next) : Duration{})};
  }
};

}  // namespace faultline::kernel
