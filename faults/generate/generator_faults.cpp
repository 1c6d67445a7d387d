// Draws the faults of a random scenario. They are inside the system model of the stack, or break one assumption of it.
#include "faults/patterns/patterns.hpp"

#include "check/judge/judge.hpp"
#include "faults/plan/mend_triggers.hpp"

namespace faultline::patterns {
namespace {

// ---- inside the model

/// Links tolerate any number of liars, but say nothing about their messages.
void choose_tolerated_liars(SwarmPlan& plan) {
  constexpr Odds fewer_liars{1, 4};
  const auto members = plan.scenario.processes.members(), tolerated = liars_tolerated_by(plan.root(), members);
  const auto most = tolerated + 1 == members ? members / 3 : tolerated;
  choose_liars(plan, plan.chance(fewer_liars) ? static_cast<std::uint32_t>(plan.below(most + 1)) : most);
}

/// Adds usually few faults, but in some swarms many.
template <Breaks assumption> void add_faults(SwarmPlan& plan) {
  const auto kinds = plan.kinds_that_break(assumption);
  if (kinds.empty()) return;
  auto n = assumption == Breaks::Clients ? plan.between(1, 3)
                                         : plan.between(0, plan.options.swarm ? plan.shortened_count(16) : 3);
  for (; n > 0; --n) plan.add_repeatedly(plan.draw_fault(kinds));
}

void add_independent_faults(SwarmPlan& plan) {
  add_patterns(plan, {{add_crashes},
                      {add_timed_restarts, always, plan.model.restarts},
                      {add_faults<Breaks::Timing>, always, plan.model.late},
                      {add_faults<Breaks::Links>, always, plan.model.lost},
                      {add_faults<Breaks::Clients>, always, plan.clients_leave}});
}

/// Gives each process a priority, which is the latency of the messages that it sends. A few times, one process becomes
/// the slowest for a while. Few such changes are enough to reach most bugs (Burckhardt et al., ASPLOS 2010).
void choose_priorities(SwarmPlan& plan) {
  plan.scenario.network.base.latency = constant(plan.longest_delay / 64);
  for (std::int64_t rank = 1; ProcessId p : plan.shuffled(plan.nodes)) {
    LinkModel model;
    model.latency = constant(plan.longest_delay / 64 * rank++);
    plan.scenario.network.links.push_back({{p}, {}, model, false});
  }
  for (auto changes = plan.below(4); changes > 0; --changes) {
    LinkModel behind;
    behind.latency = constant(plan.longest_delay);
    plan.add_unchecked({plan.draw_time(), plan.part_of(plan.unit),
                        LinkFault{std::vector{plan.any_process()}, {}, behind, plan.half()}});
  }
}

// ---- one small change

/// Returns the faults that must change together: a crash, and the link fault of crash_while_sending().
std::vector<std::size_t> linked_faults(const std::vector<Fault>& faults, std::size_t i) {
  std::vector<std::size_t> all{i};
  const auto belongs = [&](const Fault& link, const Fault& crash) {
    const auto* l = std::get_if<LinkFault>(&link.what);
    const auto* c = std::get_if<CrashFault>(&crash.what);
    return l && c && l->from == c->target && link.at + link.lasts.value_or(Duration{}) == crash.at;
  };
  for (std::size_t j = 0; j < faults.size(); ++j)
    if (belongs(faults[i], faults[j]) || belongs(faults[j], faults[i])) all.push_back(j);
  return all;
}

void change_a_fault(SwarmPlan& plan) {
  enum class Change : std::uint8_t { Remove, Resize, Move };
  auto& faults = plan.scenario.faults;
  if (faults.empty()) return;
  const auto all = linked_faults(faults, plan.below(faults.size()));
  switch (plan.weighted<Change>({{1, Change::Remove}, {1, Change::Resize}, {2, Change::Move}})) {
    case Change::Remove:
      for (std::size_t i : all) faults[i].at = Time::max();
      std::erase_if(faults, [](const Fault& f) { return f.at == Time::max(); });
      break;
    case Change::Resize:
      if (all.size() == 1 && faults[all[0]].lasts) faults[all[0]].lasts = plan.draw_length_from(faults[all[0]].at);
      break;
    case Change::Move: {  // to another time, or to the time of a request
      Time to = plan.draw_time();
      if (plan.half() && !plan.scenario.workload.empty())
        to = std::min(plan.one_of(plan.scenario.workload).first(), Time{plan.active});
      const Duration by = to - faults[all.front()].at;
      for (std::size_t i : all) {
        Fault& f = faults[i];
        f.at = std::max(Time{}, f.at + by);
        if (f.lasts && all.size() == 1) f.lasts = std::min(*f.lasts, *plan.deadline - f.at);
      }
    }
  }
  mend_triggers(faults);
}

void change_seed(SwarmPlan& plan) { plan.scenario.seed = plan.bits(); }

void move_a_request(SwarmPlan& plan) {
  if (plan.scenario.workload.empty()) return;
  Work& work = plan.one_of(plan.scenario.workload);
  work.first() = plan.draw_time();
}

void add_a_fault(SwarmPlan& plan) {
  const auto late = plan.kinds_that_break(Breaks::Timing), lost = plan.kinds_that_break(Breaks::Links);
  if (plan.model.lost && !lost.empty() && plan.half()) plan.add(plan.draw_fault(lost));
  else if (plan.model.late && !late.empty()) plan.add(plan.draw_fault(late));
  else plan.scenario.network.base.latency = plan.latency();
}

// ---- outside the model
void crash_too_many(SwarmPlan& plan) {
  auto victims = plan.shuffled(plan.nodes);
  victims.resize(tolerated_by(plan.root(), plan.size()) + 1);
  for (ProcessId p : victims) plan.add_unchecked({plan.draw_time(), {}, CrashFault{std::vector{p}}});
}
void stall(SwarmPlan& plan) {
  for (auto n = plan.between(1, 3); n > 0; --n) {
    Fault f{plan.draw_time(), plan.part_of(3 * plan.unit), PauseFault{std::vector{plan.any_process()}}};
    if (plan.half()) {
      LinkModel slow;
      slow.latency = uniform(plan.unit / 2, 3 * plan.unit);
      f.what = LinkFault{plan.some_processes(plan.size()), plan.some_processes(plan.size()), slow, plan.half()};
    }
    plan.add_unchecked(f);
  }
}
/// Crashes and restarts processes that then have lost their state. The lost state matters most while messages about it
/// are on their way. So the crashes are often soon after a request, and short.
void restart_without_state(SwarmPlan& plan, bool has_empty_disk) {
  for (auto n = plan.between(1, 4); n > 0; --n) {
    auto at = plan.draw_time();
    if (!plan.scenario.workload.empty() && plan.half()) {
      const Work& work = plan.one_of(plan.scenario.workload);
      at = std::min(work.first() + plan.part_of(4 * plan.longest_delay), Time{4 * plan.unit});
    }
    const auto who = plan.some_processes(plan.size());
    plan.add_unchecked({at, plan.part_of(plan.half() ? plan.longest_delay : plan.unit), CrashFault{who}});
    if (has_empty_disk) plan.add_unchecked({at, {}, DiskFault{who, 1, false, 0, 0, true}});
  }
}
void break_assumption(SwarmPlan& plan) {
  switch (*plan.options.without) {
    case Assumption::Faults:
      return crash_too_many(plan);
    case Assumption::Synchrony:
      return stall(plan);
    case Assumption::Gst:
      return plan.add_unchecked({plan.draw_time(), {}, PartitionFault{{plan.some_processes(plan.size() - 1)}}});
    case Assumption::Links:
      return plan.add_unchecked(
          {plan.draw_time(),
           {},
           CutFault{plan.some_processes(plan.size()), plan.some_processes(plan.size()), plan.half()}});
    case Assumption::Lossless:
      plan.scenario.network.base.loss = plan.up_to(30);
      plan.scenario.network.base.duplication = plan.up_to(30);
      return;
    case Assumption::Stop:
      return restart_without_state(plan, false);
    case Assumption::Storage:
      return restart_without_state(plan, true);
    case Assumption::Honesty:
      return choose_liars(plan, liars_tolerated_by(plan.root(), plan.scenario.processes.count) + 1);
  }
}

}  // namespace

void add_everything(SwarmPlan& plan) {
  if (plan.options.priorities) choose_priorities(plan);
  else choose_network(plan);
  add_workload(plan);
  plan.keep_faults();
  add_random_faults(plan);
  add_late_requests(plan);
}

void add_random_faults(SwarmPlan& plan) {
  const bool is_outside = plan.options.without.has_value();
  const bool may_lie = is_for_liars(plan.root()) && !is_outside && plan.allows({{}, {}, LieFault{}});
  const bool has_theme = plan.theme != Theme::Anything || plan.lies_are_stale;
  add_patterns(plan, {{choose_tolerated_liars, always, may_lie},
                      {change_leaders, always, plan.theme == Theme::ChangeLeaders},
                      {attack_leaders, always, plan.theme == Theme::AttackLeader},
                      {add_independent_faults, has_theme ? Odds{1, 4} : always, plan.theme != Theme::AttackLeader},
                      {break_assumption, always, is_outside},
                      {add_lies},
                      {add_corruptions, always, may_corrupt_state(plan)}});
  if (!is_outside) add_buggify(plan, Time{}, plan.active);
  add_churn(plan, Time{}, plan.active);
  plan.finish();
  sort_by_time(plan.scenario.faults);
}

/// Makes one small change. Takes the unit of time from the protocol, and the time of faults from the given faults.
void mutate(SwarmPlan& plan, Key key) {
  plan.reseed(key);
  plan.unit = std::min(unit_of(*plan.stack), plan.scenario.until.time_since_epoch() / 2);
  if (plan.model.late) plan.longest_delay = plan.unit / 4;
  Duration active = plan.active;
  for (const Fault& f : plan.scenario.faults) active = std::max(active, f.at.time_since_epoch());
  plan.set_active(active);
  using Mutation = void (*)(SwarmPlan&);
  plan.weighted<Mutation>({{1, change_seed}, {1, move_a_request}, {1, add_a_fault}, {3, change_a_fault}})(plan);
  sort_by_time(plan.scenario.faults);
}

}  // namespace faultline::patterns
