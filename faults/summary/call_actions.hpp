// call_actions.hpp: the faults that a campaign tries at each kind of call, and the budget for trying them all.
#pragma once
#include <array>
#include <chrono>
#include <string_view>

#include "faults/summary/tried_calls.hpp"

namespace faultline {

/// The first ten act at a call. CloseIdle acts on the connections between two groups, and the rest on a whole group.
enum class CallAction : std::uint8_t {
  Lose,
  KillBefore,
  PauseBefore,
  KillAfter,
  PauseAfter,
  Fail,
  Delay,
  Terminate,
  Close,
  Repeat,
  CloseIdle,
  ShortOutage,
  LongOutage,
  Move,
  IdleOutage
};
inline constexpr std::array<std::string_view, 15> names_of_call_actions{
    "lose response", "kill before", "pause before",    "kill after", "pause after",     "fail",
    "delay",         "SIGTERM",     "close",           "lose often", "close when idle", "short outage",
    "long outage",   "new address", "outage when idle"};

/// About how many runs a campaign needs to try each pair once. Other styles get a third or half of the runs.
inline std::uint64_t runs_to_try_all_pairs(const TriedCalls& calls) {
  return calls.count_pairs() * 3 / 2 + calls.syscalls.size() * 2;
}
/// A campaign without an explicit budget continues for those runs, but at most for so long.
inline constexpr std::chrono::minutes longest_default_call_search{10};

}  // namespace faultline
