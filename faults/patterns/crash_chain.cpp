// Each node of a chain crashes when its message has reached only the next one, so a value stays hidden from the others
// for many rounds. The proof that consensus with f crashes needs f + 1 rounds uses such chains.
#include <spdlog/fmt/fmt.h>

#include "faults/patterns/patterns.hpp"

namespace faultline::patterns {

/// The last node of the chain does not crash.
void add_timed_crash_chain(SwarmPlan& plan, const Nodes& chain) {
  Time at = plan.time_of_request(chain.front(), plan.draw_time());
  for (std::size_t i = 0; i + 1 < chain.size() && at <= Time{plan.active}; ++i) {
    Nodes unreached = without(plan.nodes, {chain[i], chain[i + 1]});
    // The later processes act only when the message has arrived.
    const Duration last = i == 0 ? plan.draw_last_moments() : plan.part_of(plan.longest_delay);
    at = plan.crash_while_sending(chain[i], at, last, std::move(unreached)) + plan.part_of(2 * plan.unit);
  }
}

/// A crash that a send triggers loses the messages to higher ids.
void add_crash_chain(AimedPlan& plan) {
  constexpr Odds skips_type{1, 3}, second_message{1, 3};
  std::string type = plan.draw_message_type();
  for (auto algorithm = plan.algorithms.rbegin(); algorithm != plan.algorithms.rend(); ++algorithm)
    for (const EventClass& event : plan.events)
      if (std::ranges::contains((*algorithm)->messages, event.type, &Type::id) && !plan.chance(skips_type))
        type = name_of_type(event.type);
  Nodes alive = plan.sample(plan.size());
  ProcessId victim = plan.half() ? alive.front() : plan.any_node();
  FaultTrigger trigger{.event = TriggerEvent::Sends, .what = type, .latest = plan.last};
  while (alive.size() > 2 && plan.may_crash_permanently(victim)) {
    std::erase(alive, victim);
    trigger.process = std::vector{victim};
    trigger.peer = std::vector{alive.front()};
    trigger.nth = plan.chance(second_message) ? 2 : 1;
    const std::string name = fmt::format("crash-of-{}", index(victim));
    if (std::ranges::contains(plan.scenario.faults, name, &Fault::name)) return;
    plan.add({plan.moment.at, {}, CrashFault{trigger.process}, trigger, {}, name});
    trigger.after = name;
    victim = alive.front();
  }
}

}  // namespace faultline::patterns
