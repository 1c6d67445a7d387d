// clocks.hpp: the time of a machine, and what the clocks of Linux show.
#pragma once
#include <algorithm>
#include <ctime>

#include "kernel/basics.hpp"

namespace faultline::kernel {

/// Throws Errno{EINVAL} if it is negative or has too many nanoseconds. "For ever" becomes a century.
inline Duration to_duration(const timespec& time) {
  if (time.tv_sec < 0 || time.tv_nsec < 0 || time.tv_nsec >= 1'000'000'000) throw Errno{EINVAL};
  return std::chrono::seconds(std::min<std::int64_t>(time.tv_sec, 4'000'000'000)) + Duration(time.tv_nsec);
}
inline timespec to_timespec(Duration time) { return {time / 1s, (time % 1s).count()}; }

/// When a wait ends. If it is on the wall clock, a step of this clock moves it.
struct Deadline {
  Time at{};
  bool is_on_wall_clock = false;  ///< then `at` is what this clock shows
};

struct Clocks {
  Time now{};                      ///< the time of Machine::set_time(), or a little later
  Duration monotonic_offset = 1s;  ///< CLOCK_MONOTONIC shows `now` plus this; it begins again after a loss of power
  Duration wall_offset{};          ///< CLOCK_REALTIME shows `now` plus this

  static bool is_wall(int clock) {
    return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
  }
  /// Not for clocks of CPU time, which belong to threads and processes.
  Duration read(int clock) const { return now.time_since_epoch() + (is_wall(clock) ? wall_offset : monotonic_offset); }
  Deadline after(Duration time) const { return {now + time}; }
  Deadline when_shows(int clock, Duration shown) const {
    return is_wall(clock) ? Deadline{Time{shown}, true} : Deadline{Time{shown - monotonic_offset}};
  }
  Time time_of(const Deadline& deadline) const {
    return deadline.is_on_wall_clock ? deadline.at - wall_offset : deadline.at;
  }
  bool is_over(const Deadline& deadline) const { return time_of(deadline) <= now; }
};

/// Something that acts at a time although no thread waits for it, such as a timer of TCP.
class Alarm {
 public:
  virtual ~Alarm() = default;
  virtual std::optional<Time> due() const = 0;
  /// Called when due() has come. Afterwards due() must be later than now, or nothing.
  virtual void ring() = 0;
};

}  // namespace faultline::kernel
