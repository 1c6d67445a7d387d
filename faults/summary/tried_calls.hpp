// tried_calls.hpp: which faults a run or a campaign has injected at which kinds of call (call_actions.hpp).
#pragma once
#include <map>
#include <string>
#include <vector>

#include "sim/core/types.hpp"

namespace faultline {

/// A kind of call from one group of machines to another.
struct CallName {
  std::string caller{}, callee{};  ///< without a caller, it stands for the callee's whole service
  std::string pattern{};    ///< see sim/fault/call_pattern.hpp; empty: it stands for the connections between the two
  bool is_of_boot = false;  ///< the caller makes it while it first starts
  auto operator<=>(const CallName&) const = default;
};

/// One fault at one site of syscalls.
struct TriedSyscall {
  std::string group{}, pattern{}, fault{};
  std::uint64_t place = 0;  ///< tells sites with the same pattern apart
  std::uint64_t runs = 0;   ///< in which it took effect
};

struct TriedAction {
  std::uint64_t ended = 0, succeeded = 0;
};

struct TriedCalls {
  /// For each kind that was seen: how often each possible CallAction took effect at it, by the action's number.
  std::map<CallName, std::map<std::uint8_t, std::uint64_t>> faults{};
  Duration longest_pause{};                               ///< at a call
  Duration longest_lease{};                               ///< that a call has set
  std::vector<TriedSyscall> syscalls{};                   ///< only of a campaign, whose planner lists them
  std::map<std::string, TriedAction> operator_actions{};  ///< by name
  std::map<std::string, std::uint64_t> alternatives{};    ///< the runs that used each, by name
  std::uint64_t pairs_left = 0;  ///< of a campaign: the pairs in `faults` whose turn has not come

  std::uint64_t count_pairs() const {
    std::uint64_t count = 0;
    for (const auto& [_, actions] : faults) count += actions.size();
    return count;
  }

  void add(const TriedCalls& other) {
    for (const auto& [call, actions] : other.faults) {
      auto& sums = faults[call];
      for (const auto& [action, count] : actions) sums[action] += count;
    }
    for (const auto& [name, action] : other.operator_actions) {
      operator_actions[name].ended += action.ended;
      operator_actions[name].succeeded += action.succeeded;
    }
    for (const auto& [name, runs] : other.alternatives) alternatives[name] += runs;
    longest_pause = std::max(longest_pause, other.longest_pause);
    longest_lease = std::max(longest_lease, other.longest_lease);
  }
};

}  // namespace faultline
