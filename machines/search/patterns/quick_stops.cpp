// Each stop comes while the system is still recovering from the previous one.
#include "machines/search/plan.hpp"

namespace faultline::patterns {

bool add_quick_stops(MachinePlan& plan) {
  constexpr Odds all_servers{1, 4};
  if (plan.stops.empty()) return false;
  const bool keeps_power = plan.one_of(plan.stops) == about_kill.name;
  const Duration pace = plan.log_uniform(50ms, plan.longest / 2);
  const bool aims = plan.half();
  Time at = plan.any_time();
  for (auto count = plan.between(2, plan.is_brief ? 4 : 8); count > 0 && at < *plan.deadline; --count) {
    Moment moment{at};
    if (aims && !plan.added().empty() && plan.half()) moment = plan.event_after_fault();
    const Target target = plan.chance(all_servers) ? Target{plan.nodes}
                          : moment.when            ? event_target(EventRole::Process)
                                                   : plan.victim();
    const Duration lasts = std::min(plan.short_downtime(), pace);
    plan.add_at(std::move(moment), lasts, CrashFault{target, keeps_power});
    at = std::max(in_whole_milliseconds(at + lasts + plan.between({}, pace)), at);
  }
  return true;
}

}  // namespace faultline::patterns
