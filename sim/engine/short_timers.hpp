// short_timers.hpp: stops a run whose timers come so often that it would take hours or all memory.
//
// That is a limit of the simulator and says nothing about the protocol. So the run has no verdict.
#pragma once
#include <cstdint>
#include <stdexcept>
#include <string_view>

#include "sim/engine/facts.hpp"

namespace faultline {

struct Engine;

/// A run may have so many timers that are shorter than the shortest free period.
inline constexpr std::uint64_t most_short_timers = 500'000'000;
inline constexpr Duration shortest_free_period = std::chrono::microseconds(1);

struct TooManyTimers : std::invalid_argument {
  using std::invalid_argument::invalid_argument;
};
/// Is it the message of a TooManyTimers? The exception of a worker or a thread arrives only as text.
bool tells_of_too_many_timers(std::string_view message);

class ShortTimerWatch {
 public:
  /// Call it for each timer that is longer than 0 and shorter than the shortest free period. Throws TooManyTimers if
  /// such timers have come for a while at a rate that passes the limit before the run ends.
  void note(const Engine&, std::string_view algorithm, Duration after);

 private:
  // The rate is measured in one span of time after the other.
  std::uint64_t timers_ = 0;
  Time began_{};
  RunCounts before_;
};

}  // namespace faultline
