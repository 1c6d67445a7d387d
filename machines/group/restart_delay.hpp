// restart_delay.hpp: how long a command with "restart" waits before it starts again.
#pragma once
#include <algorithm>

#include "machines/group/computer_of_group.hpp"

namespace faultline {

inline constexpr Duration usual_restart_delay = std::chrono::milliseconds(100);

/// In fast mode, the delay doubles while a command keeps failing at once, because each start of a JVM costs a CPU
/// second. It stays far below "recovers_within", so that the wait does not cause a violation.
inline Duration restart_delay_with_backoff(const ComputerOfGroup::Restart& previous, Time now,
                                           std::optional<Duration> recovers_within) {
  constexpr Duration longest = std::chrono::seconds(1);  // checkers take a longer timer for the pace of the system
  constexpr int share_of_deadline = 10;
  if (now - previous.at >= longest) return usual_restart_delay;
  const Duration allowed = recovers_within.value_or(Duration::max()) / share_of_deadline;
  return std::max(usual_restart_delay, std::min({2 * previous.delay, longest, allowed}));
}

}  // namespace faultline
