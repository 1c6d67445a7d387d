// An operator runs the "actions" of the servers, alone or during other faults.
#include <utility>

#include "machines/search/plan.hpp"

namespace faultline::patterns {
namespace {

/// Clients may have actions too, such as a machine with the admin tools.
std::vector<const MachineGroup*> groups_with_actions(const MachinePlan& plan) {
  std::vector<const MachineGroup*> groups;
  for (const MachineGroup& group : plan.scenario.machines)
    if (!group.actions.empty() && plan.has_kind(ActionFault::about.name)) groups.push_back(&group);
  return groups;
}

/// The machine that runs the action, or another one, leaves while the action may still be in progress.
void interrupt_action(MachinePlan& plan, Time at, const Target& operated) {
  std::vector<std::string> kinds = plan.allowed_of({PartitionFault::about.name, PauseFault::about.name});
  std::ranges::copy(plan.stops, std::back_inserter(kinds));
  if (kinds.empty()) return;
  const Time begin = at + plan.log_uniform(1ms, std::min<Duration>(50ms, plan.tenth()));
  const Target victim = plan.half() ? operated : Target{plan.thinned(plan.nodes, 1)};
  const Duration lasts = plan.length_from(begin);
  plan.add_absence({begin}, lasts, victim, plan.one_of(kinds));
}

}  // namespace

void add_operator_action(MachinePlan& plan, const MachineGroup& group, const std::string& name, bool is_interrupted) {
  constexpr Odds rolling{1, 3};
  const Nodes all = plan.machines_of(group);
  const Time at = plan.beginning();
  if (all.size() > 1 && !is_interrupted && plan.chance(rolling)) {
    const Duration gap =
        std::min(plan.log_uniform(plan.tenth() / 8, plan.tenth()), (*plan.deadline - at) / std::ssize(all));
    for (Time next = at; const ProcessId p : plan.shuffled(all))
      plan.add_at({std::exchange(next, in_whole_milliseconds(next + gap))}, {}, ActionFault{Nodes{p}, name});
    return;
  }
  const bool is_at_leader = plan.has_leader && !group.leader.empty() && plan.half();
  const Target target = is_at_leader ? current_leader() : Target{plan.thinned(all, 1)};
  plan.add_at({at}, {}, ActionFault{target, name});
  if (is_interrupted) interrupt_action(plan, at, is_under_test(group) ? target : plan.victim());
}

bool add_operator_actions(MachinePlan& plan) {
  constexpr Odds interrupted{1, 3};
  const std::vector<const MachineGroup*> groups = groups_with_actions(plan);
  if (groups.empty()) return false;
  for (auto count = plan.between(1, plan.is_brief ? 3 : 6); count > 0; --count) {
    const MachineGroup& group = *plan.one_of(groups);
    const auto action = std::next(group.actions.begin(), static_cast<std::ptrdiff_t>(plan.below(group.actions.size())));
    add_operator_action(plan, group, action->first, plan.chance(interrupted));
  }
  return true;
}

}  // namespace faultline::patterns
