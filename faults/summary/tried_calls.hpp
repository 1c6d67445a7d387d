// tried_calls.hpp: which faults a run or a campaign has injected at which kinds of call (call_actions.hpp).
#pragma once
#include <map>
#include <string>

#include "sim/core/types.hpp"

namespace faultline {

/// A kind of call from one group of machines to another.
struct CallName {
  std::string caller{}, callee{};
  std::string pattern{};  ///< see sim/fault/call_pattern.hpp
  auto operator<=>(const CallName&) const = default;
};

struct TriedCalls {
  /// For each kind that was seen: how often each CallAction took effect at it, by the action's number.
  std::map<CallName, std::map<std::uint8_t, std::uint64_t>> faults{};
  Duration longest_pause{};  ///< at a call
  Duration longest_lease{};  ///< that a call has set

  void add(const TriedCalls& other) {
    for (const auto& [call, actions] : other.faults) {
      auto& sums = faults[call];
      for (const auto& [action, count] : actions) sums[action] += count;
    }
    longest_pause = std::max(longest_pause, other.longest_pause);
    longest_lease = std::max(longest_lease, other.longest_lease);
  }
};

}  // namespace faultline
