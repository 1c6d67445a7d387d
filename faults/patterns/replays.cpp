// Messages that were already delivered arrive again.
#include "faults/patterns/patterns.hpp"

namespace faultline::patterns {
namespace {

/// Replays the last messages of some types when the fault begins or ends.
void add_replays_around(AimedPlan& plan, const Fault& fault) {
  constexpr Odds at_start{1, 3};
  Fault replay{fault.at, {}, {}, fault.when};
  const Duration later = plan.chance(at_start) ? Duration{} : fault.lasts.value_or(Duration{});
  if (replay.when) replay.when->delay += later;
  else replay.at += later;
  const std::uint64_t count = plan.power_of_two(1, 4);
  for (const EventClass& event : plan.events) {
    if (event.event != TriggerEvent::Sends || plan.half()) continue;
    replay.what = ReplayFault{everyone(), everyone(), name_of_type(event.type), count};
    add_at(plan, replay, replay.at, replay.when);
  }
}

}  // namespace

/// Adds the fault with that start, sometimes accompanied by replays.
void add_at(AimedPlan& plan, Fault fault, Time at, const std::optional<FaultTrigger>& when, Odds with_replays) {
  fault.at = at;
  fault.when = when;
  if (plan.chance(with_replays) && plan.model.lost) add_replays_around(plan, fault);
  if (std::holds_alternative<ReplayFault>(fault.what) && when && when->event == TriggerEvent::Sends)
    fault.when->delay += 2 * plan.latency;  // so that the message usually arrives before its copy
  plan.add(std::move(fault));
}

/// Replays many messages of some types, including those of earlier terms.
void add_old_messages(AimedPlan& plan, Time at) {
  constexpr Odds skips_type{1, 3};
  if (!plan.model.lost) return;
  for (const EventClass& event : plan.events)
    if (event.event == TriggerEvent::Sends && !plan.chance(skips_type))
      plan.add({at, {}, ReplayFault{everyone(), everyone(), name_of_type(event.type), plan.power_of_two(2, 16)}});
}

}  // namespace faultline::patterns
