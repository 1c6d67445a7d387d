// All servers stop together. If they restart at different times, the first ones decide without the others.
#include "machines/search/plan.hpp"

namespace faultline::patterns {

bool add_stop_of_all(MachinePlan& plan) {
  constexpr Odds timed{1, 3};
  if (plan.stops.empty() || plan.model.minority) return false;
  Moment moment = plan.chance(timed) ? Moment{plan.any_time()} : plan.usual_event(plan.any_time());
  const bool keeps_power = plan.stop_for(moment.when) == about_kill.name;
  const Duration lasts = plan.length_from(moment.at);
  if (moment.when) moment.when->latest = in_whole_milliseconds(moment.at + (*plan.deadline - moment.at) / 4);
  const Nodes late = plan.size() > 1 && plan.half() ? plan.few_servers() : Nodes{};
  if (!late.empty()) plan.add_at(moment, lasts, CrashFault{late, keeps_power});
  const Duration down = late.empty() ? lasts : std::min(plan.short_downtime(), lasts);
  plan.add_at(moment, down, CrashFault{without(plan.nodes, late), keeps_power});
  return true;
}

}  // namespace faultline::patterns
