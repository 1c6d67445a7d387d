// Clients transfer the leadership and change the members.
#include "faults/patterns/patterns.hpp"

namespace faultline::patterns {

/// Leadership passes back and forth, so a node leads again while messages of its earlier term are in flight.
void add_leader_transfers(AimedPlan& plan) {
  if (!plan.can_request(EventMeaning::ChangesLeader)) return;
  ProcessId back = index(plan.moment.leader) < plan.size() ? plan.moment.leader : plan.any_node(),
            next = plan.other_than(back);
  Time at =
      plan.moment.at + (!plan.is_step() ? plan.part_of(plan.last - plan.moment.at) : plan.any_scale(plan.unit, 8));
  for (auto n = plan.between(1, 4); n > 0 && at < plan.last; --n, at += plan.any_scale(plan.unit, 4)) {
    plan.request_command(EventMeaning::ChangesLeader, {next}, plan.any_node(), at);
    std::swap(back, next);
  }
}

/// Most changes omit one node, so that they differ little from each other and from the initial members.
Nodes draw_members(AimedPlan& plan) {
  constexpr Odds any_size{1, 4};
  return plan.sample(plan.chance(any_size) ? plan.between(1, plan.size()) : std::max(plan.size(), 2u) - 1);
}

void add_member_changes(AimedPlan& plan) {
  constexpr Odds at_moment{1, 3};
  if (!plan.can_request(EventMeaning::ChangesMembers)) return;
  for (auto n = plan.between(1, 4); n > 0; --n) {
    const auto members = draw_members(plan);
    const Duration delay =
        plan.is_step() && plan.chance(at_moment) ? plan.draw_delay() : plan.any_scale(plan.last - plan.moment.at, 2);
    plan.request_command(EventMeaning::ChangesMembers, members, plan.draw_client(), plan.moment.at + delay);
    const ProcessId p = plan.any_node();  // an operator shuts down a removed member
    if (std::ranges::count(members, p) == 0 && plan.half() && plan.may_crash_permanently(p))
      plan.add({plan.moment.at + delay + plan.part_of(plan.unit), {}, CrashFault{std::vector{p}}});
  }
}

}  // namespace faultline::patterns
