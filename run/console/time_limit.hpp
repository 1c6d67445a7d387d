// time_limit.hpp: the option --for, which interrupts a command as Ctrl-C does.
//
// A command with several phases divides left() among them, so that the limit seldom has to cut one short.
#pragma once
#include <chrono>
#include <ctime>
#include <optional>

#include "sim/core/types.hpp"

namespace faultline {

/// Sets Interrupt::asked() after that much real time, also for each later Interrupt. It does nothing without a time, or
/// inside another TimeLimit.
class TimeLimit {
 public:
  /// What happens at the limit if no Interrupt exists.
  enum class Otherwise : std::uint8_t { GoOn, Exit };

  explicit TimeLimit(std::optional<Duration>, Otherwise = Otherwise::GoOn);
  ~TimeLimit();
  TimeLimit(const TimeLimit&) = delete;
  TimeLimit& operator=(const TimeLimit&) = delete;

  /// Returns nothing without a limit, and a negative time after it.
  static std::optional<std::chrono::milliseconds> left();
  static bool has_expired();

 private:
  std::optional<timer_t> timer_;
};

}  // namespace faultline
