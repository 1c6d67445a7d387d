// After the other faults, a node may be shut down. Then old messages arrive, and a client makes one more request.
#include "faults/patterns/patterns.hpp"

namespace faultline::patterns {

void add_aftermath(AimedPlan& plan) {
  Time at = plan.last + plan.part_of(plan.unit);
  const ProcessId p = plan.any_node();
  const bool may_switch_off = plan.may_crash_permanently(p);
  const bool is_replaced = may_switch_off && plan.may_request() && plan.has(AimedHabit::MemberChanges) &&
                           plan.can_ask_for(EventMeaning::ChangesMembers);
  if (is_replaced) {  // another process takes its place among the members
    for (const ProcessId left_out : {plan.other_than(p), p}) {
      Nodes members = plan.sample(plan.size());
      if (plan.size() > 1) std::erase(members, left_out);
      plan.request_command(EventMeaning::ChangesMembers, members, plan.any_node(), at);
      at += plan.unit / 2 + plan.part_of(plan.unit);
    }
  }
  if (is_replaced || (may_switch_off && plan.half())) plan.add({at, {}, CrashFault{std::vector{p}}});
  add_old_messages(plan, at);
  if (!plan.may_request() || plan.port().usage == Usage::Once) return;
  plan.scenario.workload.push_back(plan.draw_request(plan.other_than(p), Access::Anything));
  plan.scenario.workload.back().at = at + plan.part_of(2 * plan.unit);
}

}  // namespace faultline::patterns
