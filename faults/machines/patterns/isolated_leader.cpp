// The leader is partitioned together with some clients, which keep using it while the other servers elect a new one.
#include "faults/machines/plan.hpp"

namespace faultline::patterns {

bool add_isolated_leader(MachinePlan& plan) {
  if (plan.size() < 2 || plan.clients.empty()) return false;
  const Time at = plan.any_time();
  const Duration lasts = with_two_digits(plan.between(plan.longest / 2, plan.longest));
  if (!plan.has_leader || !plan.has_kind(CutFault::about.name)) {
    if (!plan.has_kind(PartitionFault::about.name)) return false;
    plan.add_at({at}, lasts, PartitionFault{{plan.side_of(plan.thinned(plan.nodes, 1))}});
    return true;
  }
  const Nodes loyal = plan.thinned(plan.working_clients, plan.between(1, plan.working_clients.size()));
  const Nodes others = sorted_union(without(plan.clients, loyal), plan.nodes);
  const Moment moment{at, FaultTrigger{.event = TriggerEvent::Sends, .process = current_leader()}};
  plan.add_at(moment, lasts, CutFault{event_target(EventRole::Process), others, true});
  if (plan.half()) plan.add_at(moment, lasts, CutFault{loyal, event_target(EventRole::Others), true});
  return true;
}

}  // namespace faultline::patterns
