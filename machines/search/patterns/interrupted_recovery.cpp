// A server restarts, and stops again while its recovery changes the disk. Recovery code runs rarely, and often assumes
// that it will finish.
#include "machines/search/plan.hpp"

namespace faultline::patterns {

bool add_interrupted_recovery(MachinePlan& plan) {
  constexpr Odds falls_behind{1, 2};
  if (plan.stops.empty()) return false;
  const Nodes server{plan.any_node()};
  const std::optional<FaultTrigger> step = plan.recovery_step(server);
  if (!step) return false;
  const Time at = plan.any_time();
  const Duration down = plan.size() > 1 && plan.chance(falls_behind) ? plan.length_from(at) : plan.short_downtime();
  plan.add_absence({at}, down, server, plan.stop_for({}));
  const Duration down_again = plan.short_downtime();
  plan.add_absence({at + down, step}, down_again, server, plan.stop_for(step));
  return true;
}

}  // namespace faultline::patterns
