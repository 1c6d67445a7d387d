#include "faults/search/aimed_scenario.hpp"

#include "check/judge/judge.hpp"
#include "faults/generate/generate.hpp"
#include "faults/patterns/patterns.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {
namespace patterns {
namespace {

Scenario with_size(const Algorithm& algorithm, std::uint64_t seed, GenerateOptions options, std::uint32_t size) {
  options.fewest = options.most = size;
  return random_scenario(algorithm, seed, options);
}

/// Does the stack tolerate a fault only with more than `size` processes?
bool needs_more(const Layer& root, std::uint32_t size, const GenerateOptions& options) {
  if (is_for_liars(root)) return liars_tolerated_by(root, size) == 0 || size < 4;
  return tolerated_by(root, std::max(size, 3u)) == 0 && tolerated_by(root, options.most) > 0;
}

/// Most bugs need three processes, and few need more than five.
Scenario small_scenario(const Algorithm& algorithm, std::uint64_t seed, const GenerateOptions& options) {
  const auto size = Choices(Key(seed, stream("few"))).weighted<std::uint32_t>({{1, 2}, {4, 3}, {2, 4}, {1, 5}});
  Scenario s = with_size(algorithm, seed, options, size);
  const auto stack = deploy(s).main();
  const Layer& root = stack->root();
  if (needs_more(root, size, options)) return random_scenario(algorithm, seed, options);
  const CustomModel model = fault_model_of(root, options);
  // If crashes are the only faults, each one takes a process away. Without a leader, a store may have spare processes.
  const bool profits =
      (!model.late && !model.lost) || (root.algorithm->port->usage == Usage::Sequential && !has_leader_hook(root));
  return !profits || size > 3 || seed % 3 == 0 ? s : with_size(algorithm, seed, options, size + 2);
}

/// The scenario on which a chain of storms builds. Of its random faults it keeps only the lies.
Scenario before_storms(const FuzzTarget& target, std::uint64_t seed, const GenerateOptions& options) {
  constexpr std::uint32_t size = 3;  // the many states of a larger cluster would crowd out all others
  Scenario s = target.scenario ? with_random_faults(*target.scenario, seed, options)
                               : with_size(*target.algorithm, seed, options, size);
  if (!target.scenario && needs_more(deploy(s).main()->root(), size, options))
    s = random_scenario(*target.algorithm, seed, options);
  const std::vector<Fault> all =
      std::exchange(s.faults, target.scenario ? target.scenario->faults : std::vector<Fault>{});
  for (const Fault& fault : all)
    if (std::holds_alternative<LieFault>(fault.what) && !std::ranges::contains(s.faults, fault))
      s.faults.push_back({{}, {}, fault.what});
  sort_by_time(s.faults);
  return s;
}

/// Whether clients send commands, one at a time.
bool is_service(const PortInfo& port) {
  return port.usage == Usage::Sequential && std::ranges::any_of(port.request_infos, &RequestInfo::has_payload);
}

/// A node may lose its last messages only because it crashes, so that crash stays if the losses have begun.
void remove_later_faults(AimedPlan& plan) {
  std::vector<Time> losses_end;
  for (const Fault& fault : plan.scenario.faults)
    if (fault.at <= plan.moment.at && fault.lasts && std::holds_alternative<LinkFault>(fault.what))
      losses_end.push_back(fault.at + *fault.lasts);
  std::erase_if(plan.scenario.faults, [&](const Fault& fault) {
    const bool is_needed = std::holds_alternative<CrashFault>(fault.what) && std::ranges::count(losses_end, fault.at);
    return fault.at > plan.moment.at && !is_needed && !plan.is_fixed(fault);
  });
  for (Fault& fault : plan.scenario.faults)
    if (fault.when && fault.at <= plan.moment.at && !plan.is_fixed(fault))
      fault.when->latest = std::min(fault.when->latest.value_or(plan.moment.at), plan.moment.at);
  plan.keep_faults();
}

/// Adds a few requests or one fault.
void change_little(AimedPlan& plan) {
  constexpr Odds only_requests{2, 5};
  if (plan.may_request() && plan.chance(only_requests)) return add_probes(plan);
  add_step_faults(plan);
  if (plan.may_request() && plan.half()) add_probes(plan);
}

void replace_future(AimedPlan& plan) {
  constexpr Odds spares_step{1, 6};
  const bool at_step = plan.is_step(), only_crashes = !plan.model.late && !plan.model.lost;
  remove_later_faults(plan);
  if (plan.may_change_workload && plan.port().usage == Usage::Sequential && (!at_step || plan.half())) {
    if (plan.user_scenario && !at_step) plan.scenario.workload.clear();
    std::erase_if(plan.scenario.workload, [&](const Work& work) { return work.first() > plan.moment.at; });
  }
  if (at_step && !plan.chance(spares_step)) add_step_faults(plan);
  const bool episodes = plan.has(AimedHabit::Episodes) && !only_crashes && (!at_step || plan.half()) &&
                        (plan.has_leader || plan.user_scenario || is_service(plan.port()));
  add_patterns(plan, {{add_episodes, always, episodes},
                      {add_recurring_fault, {1, 3}, episodes},
                      {add_event_faults, always, !episodes},
                      {add_leader_faults, {at_step ? 35 : 60, 100}, !episodes},
                      {add_timed_faults, always, !episodes},
                      {add_crash_chain, {1, 2}, only_crashes},
                      {add_later_crash, {1, 8}},
                      {add_stragglers, always, plan.model.late && plan.has(AimedHabit::Stragglers)},
                      {add_requests, always, !episodes && plan.may_request()},
                      {add_aftermath, {1, 3}}});
  add_buggify(plan, plan.moment.at + Duration(1), plan.unit);
  add_churn(plan, plan.moment.at + Duration(1), plan.unit);
}

/// Some runs end with a fault-free phase, in which liveness is checked. The others end soon after their faults begin.
void choose_end(AimedPlan& plan, Time kept) {
  constexpr Odds extends_user_scenario{1, 4}, unusual_end{1, 3};  // Byzantine runs are costly, so they usually end soon
  Scenario& s = plan.scenario;
  Time calm = plan.last;
  for (const Fault& fault : s.faults)
    if (!plan.is_given(fault))
      calm = std::max(calm, latest_beginning(fault, std::max(s.until, plan.last)) + fault.lasts.value_or(Duration{}));
  const LinkModel& links = s.network.base;
  const bool never_settles = (links.loss.value_or(0) > 0 || links.burst) && allowed_in(plan.root()).ends;
  if (const Scenario* given = plan.user_scenario) {
    const Duration recovery = std::max(given->until.time_since_epoch() / 4 * 3, 4 * plan.unit);
    s.until = std::max(given->until, plan.chance(extends_user_scenario) ? calm + recovery : plan.last + 2 * plan.unit);
  } else if (!never_settles && plan.chance(unusual_end) == plan.is_byzantine) {
    s.until = std::max(Time{20 * plan.unit}, calm + 12 * plan.unit);
  } else s.until = std::max(plan.last + plan.unit, std::min(kept, calm));
  for (const Fault& fault : s.faults) s.until = std::max(s.until, fault.at);
  for (const Work& work : s.workload) s.until = std::max(s.until, work.first());
}

/// The scenario reader rejects longer times.
void clamp_times(AimedPlan& plan) {
  Scenario& s = plan.scenario;
  s.until = std::min(s.until, Time{longest_duration});
  std::erase_if(s.faults, [&](const Fault& fault) { return fault.at > s.until && !plan.is_fixed(fault); });
  if (s.until == Time{longest_duration})
    std::erase_if(s.workload, [&](const Work& work) { return work.first() > s.until; });
  for (Fault& fault : s.faults) {
    if (fault.lasts > longest_duration) fault.lasts = longest_duration;
    if (fault.when && fault.when->latest > Time{longest_duration}) fault.when->latest = s.until;
  }
}

/// The last workload entry of each client that may be repeated. A user's single requests may depend on their order, as
/// Acquire and Release do, but a series of commands does not.
std::vector<Work> repeatable_requests(const Scenario& s, bool may_change_workload) {
  const PortInfo& port = *deploy(s).main()->root().algorithm->port;
  if (port.usage != Usage::Sequential || s.until >= Time{longest_duration}) return {};
  std::vector<Work> last;
  for (auto work = s.workload.rbegin(); work != s.workload.rend(); ++work) {
    const bool is_series = is_service(port) && !work->at && work->count >= 2;
    if ((may_change_workload || is_series) && !std::ranges::contains(last, work->by, &Work::by)) last.push_back(*work);
  }
  return last;
}

}  // namespace

void calm_down(AimedPlan& plan) {
  std::erase_if(plan.scenario.faults, [&](const Fault& fault) { return !plan.is_fixed(fault); });
  for (Fault& fault : plan.scenario.faults) {  // the time of a lie was drawn for the faults that are gone
    if (plan.is_given(fault) || !std::holds_alternative<LieFault>(fault.what) || !plan.has(AimedHabit::Episodes))
      continue;
    fault.at = {};
    fault.lasts.reset();
    plan.fixed.push_back(fault);
  }
  if (plan.user_scenario || plan.options.without || !plan.model.late ||
      !(plan.has(AimedHabit::TameNetwork) || plan.has(AimedHabit::Episodes)))
    return;
  plan.reseed(Key(plan.scenario.seed, stream("calm")));
  const Duration longest =
      plan.timer / (plan.has(AimedHabit::Episodes) ? plan.power_of_two(32, 128) : plan.power_of_two(16, 128));
  plan.calm_latency = longest * 5 / 8;
  plan.scenario.network = {};
  plan.scenario.network.base.latency = uniform(longest / 4, longest);
}

void apply_aim(AimedPlan& plan, const FaultAim& aim) {
  constexpr Odds small_change{1, 5};
  plan.aim_at(aim);
  const bool keeps_future = plan.is_step() && plan.chance(small_change);
  if (keeps_future) change_little(plan);
  else replace_future(plan);
  plan.finish();
  choose_end(plan, keeps_future ? plan.scenario.until : Time{});
  clamp_times(plan);
  sort_by_time(plan.scenario.faults);
}

void apply_storms(AimedPlan& plan, const std::vector<FaultAim>& aims) {
  Scenario& s = plan.scenario;
  if (has_own_requests(plan)) s.workload.clear();
  if (!plan.user_scenario && plan.model.late) {
    plan.reseed(Key(s.seed, stream("calm")));
    plan.calm_latency = plan.timer / plan.power_of_two(2, 32);
    s.network = {};
    s.network.base.latency = uniform(plan.calm_latency / 4, plan.calm_latency);
    s.processes.step = {};
  }
  for (const FaultAim& aim : aims) {
    plan.aim_at(aim);
    if (!plan.is_step() && !plan.may_change_workload) plan.moment.at = Time{plan.any_scale(s.until - Time{}, 4)};
    add_storm(plan);
    plan.finish();
    sort_by_time(s.faults);
  }
  s.until = std::max(plan.last + 2 * plan.unit, plan.user_scenario ? plan.user_scenario->until : Time{});
  for (const Work& work : s.workload) s.until = std::max(s.until, work.first());
  clamp_times(plan);
}

void insist(AimedPlan& plan) {
  constexpr int repetitions = 64;
  Scenario& s = plan.scenario;
  const Time start = s.until;
  // The run grows by at least half, because a program's timers may be far slower than those of its stack.
  const Duration pause = std::max(std::min(plan.timer, longest_unit), start.time_since_epoch() / 2 / repetitions);
  for (Work& work : repeatable_requests(s, plan.may_change_workload)) {
    work.at.reset();
    work.start = start;
    work.every = Work{}.every;
    work.think = constant(pause);
    work.count = repetitions;
    s.workload.push_back(std::move(work));
    s.until = start + repetitions * pause;
  }
  if (s.until > start) clamp_times(plan);
}

}  // namespace patterns

Scenario aimed_scenario(const FuzzTarget& target, const Recipe& recipe, GenerateOptions options) {
  const AimedRecipe& aimed = *recipe.aimed;
  options.aimed = !aimed.is_plain_swarm;
  Scenario s;
  if (aimed.is_stormy) s = patterns::before_storms(target, recipe.seed, options);
  else if (target.scenario) s = with_random_faults(*target.scenario, recipe.seed, options);
  else if (aimed.is_calm) s = patterns::small_scenario(*target.algorithm, recipe.seed, options);
  else s = random_scenario(*target.algorithm, recipe.seed, options);
  if (!aimed.is_calm && aimed.aims.empty() && !aimed.insists) return s;
  patterns::AimedPlan plan(s, target, options);
  if (aimed.is_stormy) {
    apply_storms(plan, aimed.aims);
    return s;
  }
  if (aimed.is_calm) calm_down(plan);
  for (const FaultAim& aim : aimed.aims) apply_aim(plan, aim);
  if (aimed.insists) insist(plan);
  return s;
}

bool can_insist(const FuzzTarget& target, const Scenario& s) {
  return !patterns::repeatable_requests(s, !target.scenario || target.may_change_workload).empty();
}

}  // namespace faultline
