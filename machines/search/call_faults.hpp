// call_faults.hpp: the systematic search for the bugs of applications, whose critical moments are their calls.
//
// The first run of a campaign shows the kinds of call between groups. Later runs try each CallAction at each kind, one
// pair per run (faults/search/site_search.hpp), and then random combinations of pairs. Each fault is tied to its call
// by a trigger, so a saved failure survives changes of timing. Connections and whole services are sites of the same
// search (service_faults.hpp).
//
// A system whose servers declare a leader or role is a replicated store. It gets no such runs, because its own patterns
// find more in the same time.
#pragma once
#include "faults/plan/machine_activity.hpp"
#include "faults/search/feedback.hpp"
#include "faults/summary/call_actions.hpp"

namespace faultline {

/// Whether the search injects faults into calls from one group to the other.
bool is_searched_call(const MachineGroup& caller, const MachineGroup& callee, const Scenario&);
/// Whether the search sends SIGTERM to the callee during such calls.
bool is_request_to_service(const MachineGroup& caller, const MachineGroup& callee, const Scenario&);

struct CallFaultOfPlan {
  CallName call;
  CallAction action;
};
/// Returns the pair that a generated fault stands for. Nothing for any other fault.
std::optional<CallFaultOfPlan> as_call_fault(const Fault&, const Scenario&);
CallFaultOfPlan as_call_fault(const SitePair&);

namespace patterns {

class MachinePlan;

/// The calls, connections and services of the plan's activity, with the actions that the plan allows there.
std::vector<FoundSite> found_call_sites(const MachinePlan&);
bool can_combine_calls(const MachinePlan&);
void add_call_fault(MachinePlan&, const CallFaultOfPlan&);
/// For the turns after the single pairs, of which `step` is the number. Returns false if the fault model allows none.
bool add_call_combination(MachinePlan&, std::uint32_t step);

}  // namespace patterns
}  // namespace faultline
