// Servers stop at an event in each of several equal parts of the run or episode. A brief episode keeps to one event.
// A run of full length also tries other events, because a campaign has few such runs.
#include "machines/search/plan.hpp"

namespace faultline::patterns {
namespace {

bool add_repeated_stops(MachinePlan& plan, Moment first) {
  constexpr Odds all_servers{1, 3}, other_event{2, 3};
  if (plan.stops.empty()) return false;
  const std::optional<FaultTrigger> event = plan.or_during_stall(std::move(first)).when;
  const std::string kind = plan.stop_for(event);
  const Target target = !event || plan.chance(all_servers) ? Target{plan.nodes} : event_target(EventRole::Process);
  const auto count = static_cast<std::int64_t>(plan.is_brief ? plan.between(1, 3) : plan.between(4, 8));
  const Duration part = (plan.end_of_wait(plan.ready) - plan.ready) / (plan.is_brief ? 2 : count);
  for (std::int64_t i = 0; i < count; ++i) {
    const Time begin = plan.ready + i * part;
    const Duration offset = plan.is_brief ? Duration{} : plan.between({}, part / 2);
    Moment moment{std::max(in_whole_milliseconds(begin + offset), plan.ready), event};
    if (event && i > 0) moment.when->nth = plan.between(1, event->nth + 1);  // another step of the same operation
    const bool has_other_event = event && i > 0 && !plan.is_brief && plan.chance(other_event);
    if (has_other_event) moment.when = plan.or_during_stall(plan.internal_event(begin)).when.value_or(*event);
    if (event && i + 1 < count) moment.when->latest = in_whole_milliseconds(begin + part);
    const Duration lasts = std::min(plan.short_downtime(), with_two_digits(part / 4));
    plan.add_absence(moment, lasts, target, has_other_event ? plan.stop_for(moment.when) : kind);
  }
  return true;
}

}  // namespace

bool add_stops_at_event(MachinePlan& plan) { return add_repeated_stops(plan, plan.internal_event(plan.ready)); }

bool add_stops_at_response(MachinePlan& plan) {
  return !plan.activity.answers.empty() && add_repeated_stops(plan, plan.response(plan.ready));
}

}  // namespace faultline::patterns
