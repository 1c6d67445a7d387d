// A minority falls behind, and restarts while it catches up. The next majority has one member in common with the old
// one, and compares half an update from a new term with the complete data of the old term (figure 8 of the Raft paper).
#include "machines/search/plan.hpp"

namespace faultline::patterns {
namespace {

struct ClusterParts {
  Nodes minority, common, rest;
  std::vector<std::string> absences;  ///< the fault types that can take a part out of the cluster
};

std::optional<ClusterParts> divide_cluster(MachinePlan& plan) {
  constexpr Odds absent_by_stop{1, 4};
  std::vector<Nodes> groups;
  for (const MachineGroup& group : plan.scenario.machines)
    if (is_under_test(group) && group.count >= 3) groups.push_back(plan.machines_of(group));
  if (plan.stops.empty() || groups.empty()) return std::nullopt;
  const Nodes members = plan.one_of(groups);
  const Nodes minority = plan.thinned(members, (members.size() - 1) / 2);
  const Nodes common = plan.thinned(without(members, minority), 1);
  // A partition comes before a pause, after which the minority would catch up from its waiting packets.
  std::vector<std::string> absences = plan.allowed_of({PartitionFault::about.name, PauseFault::about.name});
  if (absences.empty() || (!plan.model.minority && plan.chance(absent_by_stop))) absences = plan.stops;
  return ClusterParts{minority, common, without(without(members, minority), common), absences};
}

/// Lets the minority fall behind, and returns the time of its return. That leaves the time `needed` if possible.
Time add_lagging_minority(MachinePlan& plan, const ClusterParts& parts, Duration needed) {
  const Duration room = *plan.deadline - plan.ready - needed;
  const Duration lasts =
      with_two_digits(plan.between(plan.longest / 8, std::clamp(room, plan.longest / 8, plan.longest)));
  const Duration delay = plan.is_brief ? Duration{} : plan.between({}, std::max(room - lasts, Duration{}));
  const Time begin = std::max(in_whole_milliseconds(plan.ready + delay), plan.ready);
  plan.add_absence({begin}, lasts, parts.minority, parts.absences.front());
  return begin + lasts;
}

}  // namespace

bool add_interrupted_catch_up(MachinePlan& plan) {
  const std::optional<ClusterParts> parts = divide_cluster(plan);
  const std::optional<FaultTrigger> step = parts ? plan.recovery_step(parts->minority) : std::nullopt;
  if (!step) return false;
  const Duration wait = with_two_digits(plan.longest / 2);  // for the step, while the rest is away
  const Moment interruption{add_lagging_minority(plan, *parts, wait + plan.longest), step};
  plan.add_absence({interruption.at}, wait, parts->rest, parts->absences.front());
  const Duration down = plan.short_downtime();
  plan.add_absence(interruption, down, parts->minority, plan.stop_for(step));
  plan.add_absence(interruption, with_two_digits(plan.longest), parts->common, plan.one_of(parts->absences));
  return true;
}

}  // namespace faultline::patterns
