// The leader is away for so long that the other servers elect a new one. Usually it is partitioned together with some
// clients, which keep using it. Any role counts as a leader, and without roles, a server that responds to a client
// does.
#include "machines/search/plan.hpp"

namespace faultline::patterns {
namespace {

Duration failover_time(MachinePlan& plan) { return with_two_digits(plan.between(plan.longest / 2, plan.longest)); }

}  // namespace

bool add_isolated_leader(MachinePlan& plan) {
  constexpr Odds keeps_serving{3, 4};
  if (plan.size() < 2 || plan.clients.empty()) return false;
  const Time at = plan.any_time();
  const Duration lasts = failover_time(plan);
  const Moment moment = !plan.roles.empty()
                            ? Moment{at, FaultTrigger{.event = TriggerEvent::Sends, .process = plan.any_role()}}
                            : plan.response(at);
  const Target leader = moment.when ? event_target(EventRole::Process) : Target{plan.thinned(plan.nodes, 1)};
  std::vector<std::string> absences = plan.allowed_of({PauseFault::about.name});
  std::ranges::copy(plan.stops, std::back_inserter(absences));
  const bool serves = absences.empty() || plan.chance(keeps_serving);
  if (serves && moment.when && plan.has_kind(CutFault::about.name)) {
    const Nodes loyal = plan.thinned(plan.working_clients, plan.between(1, plan.working_clients.size()));
    plan.add_at(moment, lasts, CutFault{leader, sorted_union(without(plan.clients, loyal), plan.nodes), true});
    if (plan.half()) plan.add_at(moment, lasts, CutFault{loyal, event_target(EventRole::Others), true});
  } else if (serves && plan.has_kind(PartitionFault::about.name)) {
    plan.add_at({at}, lasts, PartitionFault{{plan.side_of(plan.thinned(plan.nodes, 1))}});
  } else if (!absences.empty()) {
    plan.add_absence(moment, lasts, leader, plan.one_of(absences));
  } else {
    return false;
  }
  return true;
}

/// The server that clients are using loses its peers, but keeps all clients. It may be a replica that serves reads, or
/// lead a shard that no role names.
bool add_isolated_responder(MachinePlan& plan) {
  if (plan.size() < 2 || plan.activity.answers.empty() || !plan.has_kind(CutFault::about.name)) return false;
  const Moment moment = plan.response(plan.any_time());
  plan.add_at(moment, failover_time(plan), CutFault{event_target(EventRole::Process), plan.nodes, true});
  return true;
}

}  // namespace faultline::patterns
