// write_clock.hpp: the times by which the last write wins.
#pragma once
#include <algorithm>
#include <cstdint>
#include <string_view>

#include "sim/core/types.hpp"

namespace faultline {

/// Gives a write its time.
struct WriteClock {
  enum class Kind : std::uint8_t {
    Counter,   ///< one more than the latest time that the process has seen (Lamport, 1978)
    Physical,  ///< the clock of the process, whatever the process has seen
    Hybrid,    ///< the larger of the two (Kulkarni et al., "Logical Physical Clocks", OPODIS 2014)
  };
  /// Times of a physical clock have so many bits. They count microseconds, and the run starts in the middle of their
  /// range, because a clock may show a time before the start.
  static constexpr int bits = 52;

  Kind kind = Kind::Counter;
  Time now{};

  /// The time of a write whose process has seen writes up to the time `seen`.
  std::uint64_t after(std::uint64_t seen) const {
    if (kind == Kind::Counter) return seen + 1;
    constexpr std::int64_t start = std::int64_t{1} << (bits - 1);
    const std::int64_t shown = std::chrono::floor<std::chrono::microseconds>(now.time_since_epoch()).count();
    const auto physical = static_cast<std::uint64_t>(start + std::clamp(shown, -start / 2, start / 2));
    return kind == Kind::Physical ? physical : std::max(physical, seen + 1);
  }
  /// Every name but "physical" and "hybrid" means a counter.
  static Kind named(std::string_view name) {
    if (name == "physical") return Kind::Physical;
    return name == "hybrid" ? Kind::Hybrid : Kind::Counter;
  }
};

}  // namespace faultline
