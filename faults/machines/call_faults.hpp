// call_faults.hpp: the systematic search for the bugs of applications, whose critical moments are their calls.
//
// The first run of a campaign shows the kinds of call between groups. Later runs try each CallAction at each kind, one
// pair per run, and then random combinations of pairs. Each fault is tied to its call by a trigger, so a saved failure
// survives changes of timing.
//
// A system whose servers declare a leader or role is a replicated store. It gets no such runs, because its own patterns
// find more in the same time.
#pragma once
#include <array>

#include "faults/machines/random_faults.hpp"

namespace faultline {

/// In the order of the search, in which the most common bugs come first: unsafe retries, dual writes, expired leases.
enum class CallAction : std::uint8_t { Lose, KillBefore, PauseBefore, KillAfter, PauseAfter, Fail, Delay, Terminate };
inline constexpr std::array<std::string_view, 8> names_of_call_actions{
    "lose response", "kill before", "pause before", "kill after", "pause after", "fail", "delay", "SIGTERM"};

/// About how many runs a campaign needs to try each action at each of these calls once.
inline std::uint64_t runs_to_try_all_pairs(const TriedCalls& calls) {
  return calls.faults.size() * names_of_call_actions.size() * 3 / 2;  // other styles get a third of the runs
}
/// A campaign without an explicit budget continues for those runs, but at most for so long.
inline constexpr std::chrono::minutes longest_default_call_search{10};

/// Whether the search injects faults into calls from one group to the other.
bool is_searched_call(const MachineGroup& caller, const MachineGroup& callee, const Scenario&);

struct CallFaultOfPlan {
  CallName call;
  CallAction action;
};
/// Returns the pair that a generated fault stands for. Nothing for any other fault.
std::optional<CallFaultOfPlan> as_call_fault(const Fault&, const Scenario&);

namespace patterns {

class MachinePlan;

/// Adds the faults of the search's run number `step`, from 0. Returns false if the fault model allows none.
bool add_call_faults(MachinePlan&, std::uint32_t step);

}  // namespace patterns
}  // namespace faultline
