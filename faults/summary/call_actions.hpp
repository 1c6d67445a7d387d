// call_actions.hpp: the faults that a campaign tries at each kind of call, and the budget for trying them all.
#pragma once
#include <array>
#include <chrono>
#include <string_view>

#include "faults/summary/tried_calls.hpp"

namespace faultline {

/// In the order of the search, in which the most common bugs come first: unsafe retries, dual writes, expired leases.
enum class CallAction : std::uint8_t { Lose, KillBefore, PauseBefore, KillAfter, PauseAfter, Fail, Delay, Terminate };
inline constexpr std::array<std::string_view, 8> names_of_call_actions{
    "lose response", "kill before", "pause before", "kill after", "pause after", "fail", "delay", "SIGTERM"};

/// About how many runs a campaign needs to try each pair once. Other styles get a third or half of the runs.
inline std::uint64_t runs_to_try_all_pairs(const TriedCalls& calls) {
  return calls.faults.size() * names_of_call_actions.size() * 3 / 2 + calls.syscalls.size() * 2;
}
/// A campaign without an explicit budget continues for those runs, but at most for so long.
inline constexpr std::chrono::minutes longest_default_call_search{10};

}  // namespace faultline
