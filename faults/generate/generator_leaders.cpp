// Draws faults and requests that concern leaders and members: leadership that passes between processes while single
// messages are late, and changes of the members of a replicated log.
#include "faults/patterns/patterns.hpp"

namespace faultline::patterns {
namespace {

/// Chooses the times at which the leader changes. They are close to each other, so that several terms pass while one
/// message is on its way. Leadership passes between two processes, so that a process leads again while messages of its
/// earlier term are on their way. In the end one of the two is cut off, and may believe that it still leads.
void choose_leader_changes(SwarmPlan& plan) {
  plan.rivals = plan.shuffled(plan.nodes);
  plan.rivals.resize(std::min<std::size_t>(2, plan.rivals.size()));
  // By this time the processes have elected their first leader.
  Time at = std::min(Time{plan.unit + plan.part_of(plan.active / 4)}, Time{plan.active / 2});
  for (auto n = plan.between(2, 5); n > 0 && at < Time{plan.active}; --n, at += plan.any_scale(2 * plan.unit, 6))
    plan.leader_changes.push_back(at);
  plan.cut_off = {std::min(plan.leader_changes.back() + plan.any_scale(plan.unit, 8), Time{plan.active}),
                  plan.one_of(plan.rivals)};
}

/// Draws a fault that makes the processes elect another leader.
Fault draw_leader_change(SwarmPlan& plan, Time at) {
  Target target = current_leader();
  if (plan.half()) target = std::vector{plan.one_of(plan.rivals)};
  std::vector<FaultKind> ways;
  if (plan.model.lost) ways = {PartitionFault{{target}}, PartitionFault{{plan.some_processes(plan.size())}}};
  if (plan.model.late) ways.push_back(PauseFault{target});
  if (plan.model.restarts) ways.push_back(CrashFault{target});
  if (ways.empty()) return {at, {}, HealFault{}};
  return {std::min(at, Time{plan.active}), plan.part_of(2 * plan.unit), plan.one_of(ways)};
}

/// Draws the last cut. Either one process is cut off, or it cannot receive but still send, or the two rivals cannot
/// reach each other but reach all others.
Fault last_cut(SwarmPlan& plan) {
  const auto way = plan.below(3);
  const Time at = way == 2 && plan.half() ? plan.leader_changes.front() : plan.cut_off.at;
  Fault cut{at, *plan.deadline - at, {}};
  const Target process = std::vector{plan.cut_off.process}, all = Nodes{};
  if (way == 0) cut.what = PartitionFault{{process}};
  else if (way == 1) cut.what = CutFault{all, process, false};
  else cut.what = CutFault{std::vector{plan.rivals.front()}, std::vector{plan.rivals.back()}, true};
  return cut;
}

/// Delays one message that is sent at `at` or soon afterwards. It is usually a message between rivals.
Fault late_message(SwarmPlan& plan, Time at, Duration late) {
  constexpr Odds any_link{1, 4};
  HoldFault hold = plan.draw_held_message();
  if (!plan.chance(any_link)) {
    hold.from = plan.half() ? plan.rivals : Nodes{};
    hold.to = plan.rivals;
  }
  return {at, late, hold};
}

/// Draws new members. Usually they have one process more or less than the members that a client has requested last.
Nodes other_members(SwarmPlan& plan, Nodes members) {
  constexpr Odds unrelated{1, 4};
  if (members.empty()) members = plan.shuffled(plan.nodes);
  if (plan.chance(unrelated)) members = plan.some_processes(plan.size());
  else {
    const ProcessId p = plan.any_process();
    const bool leaves = std::erase(members, p) > 0;
    if (!leaves || members.empty()) members.push_back(p);
  }
  std::ranges::sort(members);
  return members;
}

/// Adds a request for the command with this meaning, if the stack has one. `about` are the new members, or the new
/// leader.
void request_log_command(SwarmPlan& plan, EventMeaning means, Time at, const Nodes& about) {
  if (plan.can_request(means)) plan.request_command(means, about, plan.any_process(), std::min(at, Time{plan.active}));
}

}  // namespace

/// Clients request the changes of the leader. They also make other requests, some before and some after one process was
/// cut off. Some of these go to the process that is cut off, because it may answer reads with old values.
void request_leader_changes(SwarmPlan& plan) {
  constexpr Odds skips_change{1, 4}, before_cut{1, 4};
  choose_leader_changes(plan);
  for (std::size_t i = 0; i < plan.leader_changes.size(); ++i)
    if (!plan.chance(skips_change))
      request_log_command(plan, EventMeaning::ChangesLeader, plan.leader_changes[i],
                          {plan.rivals[i % plan.rivals.size()]});
  std::vector<std::string> reads;
  for (const CommandInfo* command : plan.commands)
    if (command->type->read_only) reads.push_back(short_name(*command->type));
  for (auto n = plan.between(3, 6); n > 0; --n) {
    const bool is_before = plan.chance(before_cut), by_cut_off = plan.half();
    const Time first = is_before ? Time{plan.part_of(plan.active)} : plan.cut_off.at + plan.any_scale(2 * plan.unit, 5);
    Work work;
    work.request = short_name(*plan.command_request()->type);
    work.by = {by_cut_off ? plan.cut_off.process : plan.any_process()};
    if (!reads.empty() && by_cut_off) work.commands.mix.emplace(plan.one_of(reads), 1);
    plan.limit_keys(work, 1);
    work.start = std::min(first, *plan.deadline);
    work.count = plan.between(1, plan.shortened_count(32) + 1);
    work.think = constant(plan.any_scale(plan.unit / 2, 6));
    plan.scenario.workload.push_back(work);
  }
}

/// Leadership passes several times from one process to another, because clients request it or because the leader fails.
/// Messages of earlier terms arrive late. Such a message may do harm in a later term, above all if the leader of that
/// term is then cut off and does not learn of the next term.
void change_leaders(SwarmPlan& plan) {
  constexpr Odds leader_fails{1, 4};
  if (plan.leader_changes.empty()) choose_leader_changes(plan);
  for (auto n = plan.model.late ? plan.between(1, 3) : 0; n > 0; --n) {
    const Duration earlier = plan.any_scale(plan.unit, 6);
    const Time sent = std::max(Time{}, plan.one_of(plan.leader_changes) - earlier);
    const Duration apart = plan.any_scale(plan.unit, 4);
    plan.add(
        late_message(plan, sent, std::max<Duration>(plan.cut_off.at + (plan.half() ? apart : -apart) - sent, apart)));
  }
  for (Time at : plan.leader_changes)
    if (plan.chance(leader_fails)) plan.add(draw_leader_change(plan, at + plan.any_scale(plan.unit, 6)));
  if (plan.model.lost) plan.add(last_cut(plan));
}

/// Clients change the members and the leader.
void request_log_commands(SwarmPlan& plan) {
  Nodes members;
  for (auto n = plan.between(1, plan.shortened_count(8) + 1); n > 0; --n) {
    const auto means = plan.half() ? EventMeaning::ChangesMembers : EventMeaning::ChangesLeader;
    if (means == EventMeaning::ChangesMembers) members = other_members(plan, members);
    const Nodes about = means == EventMeaning::ChangesMembers ? members : Nodes{plan.any_process()};
    request_log_command(plan, means, plan.draw_time(), about);
  }
}

}  // namespace faultline::patterns
