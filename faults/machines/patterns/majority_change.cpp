// A minority misses what the majority does. Then one member of the majority restarts and the others become unreachable,
// so that member is all that the old and the new majority have in common.
#include "faults/machines/plan.hpp"

namespace faultline::patterns {

bool add_majority_change(MachinePlan& plan) {
  constexpr Odds absent_by_stop{1, 4};
  std::vector<Nodes> groups;
  for (const MachineGroup& group : plan.scenario.machines)
    if (!group.is_client && group.count >= 3) groups.push_back(plan.machines_of(group));
  if (plan.stops.empty() || groups.empty()) return false;
  const Nodes members = plan.one_of(groups);
  const Nodes minority = plan.thinned(members, (members.size() - 1) / 2);
  const Nodes common = plan.thinned(without(members, minority), 1);
  std::vector<std::string> absences = plan.allowed_of({PartitionFault::about.name, PauseFault::about.name});
  if (absences.empty() || plan.chance(absent_by_stop)) absences = plan.stops;

  const Duration first = with_two_digits(plan.between(plan.longest / 8, plan.longest));
  const Duration second = with_two_digits(plan.between(plan.longest / 2, plan.longest));
  const Time begin = std::max(
      in_whole_milliseconds(plan.ready + plan.between({}, *plan.deadline - plan.ready - first - second)), plan.ready);
  plan.add_absence({begin}, first, minority, plan.one_of(absences));
  const std::string stop = plan.stop_for({});
  plan.add_absence({begin + first}, plan.short_downtime(), common, stop);
  plan.add_absence({begin + first}, second, without(without(members, minority), common), plan.one_of(absences));
  return true;
}

}  // namespace faultline::patterns
