// Servers stop at the same event repeatedly, once in each of several equal parts of the run.
#include "faults/machines/plan.hpp"

namespace faultline::patterns {

bool add_stops_at_event(MachinePlan& plan) {
  constexpr Odds all_servers{1, 3};
  if (plan.stops.empty()) return false;
  const std::optional<FaultTrigger> event = plan.usual_event(plan.ready).when;
  const std::string kind = plan.stop_for(event);
  const Target target = !event || plan.chance(all_servers) ? Target{plan.nodes} : event_target(EventRole::Process);
  const auto count = static_cast<std::int64_t>(plan.between(1, 8));
  const Duration part = (*plan.deadline - plan.ready) / count;
  for (std::int64_t i = 0; i < count; ++i) {
    const Time begin = plan.ready + i * part;
    Moment moment{std::max(in_whole_milliseconds(begin + plan.between({}, part / 2)), plan.ready), event};
    if (event) moment.when->latest = in_whole_milliseconds(begin + part);
    const Duration lasts = std::min(plan.short_downtime(), with_two_digits(part / 4));
    plan.add_absence(std::move(moment), lasts, target, kind);
  }
  return true;
}

}  // namespace faultline::patterns
