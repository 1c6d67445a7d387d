#include "machines/search/call_faults.hpp"

#include "machines/search/plan.hpp"
#include "sim/scenario/machines.hpp"

namespace faultline {
namespace {

struct CallActionRule {
  TriggerEvent event;
  std::string_view kind;  ///< of fault
  CallFault::Effect effect{};
};
/// By CallAction.
constexpr std::array<CallActionRule, names_of_call_actions.size()> call_action_rules{{
    {TriggerEvent::Returns, CallFault::about.name, CallFault::Effect::Lose},
    {TriggerEvent::Calls, about_kill.name},
    {TriggerEvent::Calls, PauseFault::about.name},
    {TriggerEvent::Returns, about_kill.name},
    {TriggerEvent::Returns, PauseFault::about.name},
    {TriggerEvent::Calls, CallFault::about.name, CallFault::Effect::Fail},
    {TriggerEvent::Calls, CallFault::about.name, CallFault::Effect::Delay},
    {TriggerEvent::Calls, TerminateFault::about.name},
}};

const CallActionRule& rule_of(CallAction action) { return call_action_rules.at(static_cast<std::size_t>(action)); }

const MachineGroup* group_of_target(const Target& target, const Scenario& scenario) {
  const auto* list = std::get_if<std::vector<ProcessId>>(&target);
  return list != nullptr && !list->empty() ? placed_machines(scenario).at(index(list->front())).group : nullptr;
}

}  // namespace

bool is_searched_call(const MachineGroup& caller, const MachineGroup& callee, const Scenario& scenario) {
  const auto is_replicated = [](const MachineGroup& group) {
    return is_under_test(group) && (!group.leader.empty() || !group.roles.empty());
  };
  if (&caller == &callee || callee.is_client || std::ranges::any_of(scenario.machines, is_replicated)) return false;
  return is_under_test(caller) || (caller.workload && caller.workload->retries > 0);
}

std::optional<CallFaultOfPlan> as_call_fault(const Fault& fault, const Scenario& scenario) {
  if (!fault.when || !is_call_event(fault.when->event)) return {};
  const MachineGroup* const caller = group_of_target(fault.when->process, scenario);
  const MachineGroup* const callee = group_of_target(fault.when->peer, scenario);
  const auto* const call = std::get_if<CallFault>(&fault.what);
  const auto* const rule = std::ranges::find_if(call_action_rules, [&](const CallActionRule& each) {
    return each.event == fault.when->event && each.kind == about(fault).name && (!call || call->effect == each.effect);
  });
  if (caller == nullptr || callee == nullptr || rule == call_action_rules.end()) return {};
  return {{{caller->name, callee->name, fault.when->text}, static_cast<CallAction>(rule - call_action_rules.begin())}};
}

namespace patterns {
namespace {

struct CallPair {
  const KindOfCall* kind;
  CallAction action;
};

const MachineGroup& group_named(const MachinePlan& plan, const std::string& name) {
  return *std::ranges::find(plan.scenario.machines, name, &MachineGroup::name);
}

/// The machines at whose calls the action may happen.
Nodes callers_for(const MachinePlan& plan, CallAction action, const KindOfCall& kind) {
  const bool stops = action == CallAction::Terminate || rule_of(action).kind == about_kill.name;
  return without(plan.machines_of(group_named(plan, kind.name.caller)), stops ? plan.model.spared : Nodes{});
}

bool is_allowed_at_call(const MachinePlan& plan, CallAction action, const KindOfCall& kind) {
  const CallActionRule& rule = rule_of(action);
  if (rule.kind == CallFault::about.name)
    return plan.has_call_kind(rule.kind) && (action == CallAction::Delay ? plan.model.late : plan.model.lost);
  if (group_named(plan, kind.name.caller).is_client || callers_for(plan, action, kind).empty()) return false;
  if (action == CallAction::Terminate) return plan.has_call_kind(rule.kind) && plan.model.restarts;
  return plan.has_kind(rule.kind) && (rule.kind != about_kill.name || plan.model.restarts);
}

std::vector<CallPair> allowed_pairs(const MachinePlan& plan, bool needs_fault) {
  std::vector<CallPair> pairs;
  for (std::size_t i = 0; i < call_action_rules.size(); ++i)
    for (const KindOfCall& kind : plan.activity.calls)
      if (kind.needs_fault == needs_fault && is_allowed_at_call(plan, static_cast<CallAction>(i), kind))
        pairs.push_back({&kind, static_cast<CallAction>(i)});
  return pairs;
}

bool waits(const CallPair& pair) {
  return pair.action == CallAction::Delay || rule_of(pair.action).kind == PauseFault::about.name;
}

/// Leaves others half of the timeout to act after it has expired.
Duration time_to_outlast(Duration timeout) { return std::chrono::ceil<std::chrono::milliseconds>(timeout / 2 * 3); }

/// Returns how long a pause or delay lasts, and extends the run if that is longer than its usual faults.
Duration plan_wait(MachinePlan& plan, Duration timeout) {
  const Duration wait = time_to_outlast(timeout);
  if (wait <= plan.longest) return with_two_digits(plan.longest);
  plan.extend_run(wait / 2 * 5);  // faults end within the first 56 % of the added time, and use 3/4 of that
  return wait;
}

/// During a long pause, others may redo the victim's work and so hide its stale write. A pause before a call therefore
/// only outlasts the lease. The pause after the previous call is a long one at nearly the same point.
bool aims_at_lease(const MachinePlan& plan, const CallPair& pair) {
  return pair.action == CallAction::PauseBefore && plan.activity.longest_lease > Duration{};
}

void add_pair(MachinePlan& plan, const CallPair& pair, std::uint64_t nth, Duration wait) {
  const CallActionRule& rule = rule_of(pair.action);
  const Target caller = event_target(EventRole::Process);
  Fault fault{.at = plan.ready, .lasts = {}, .what = CallFault{rule.effect}};
  if (rule.kind == about_kill.name) fault = {plan.ready, plan.short_downtime(), CrashFault{caller, true}};
  if (rule.kind == PauseFault::about.name) fault.what = PauseFault{caller};
  if (pair.action == CallAction::Terminate) fault.what = TerminateFault{caller, with_two_digits(plan.tenth())};
  if (waits(pair)) fault.lasts = aims_at_lease(plan, pair) ? time_to_outlast(plan.activity.longest_lease) : wait;
  fault.when = {.event = rule.event,
                .process = callers_for(plan, pair.action, *pair.kind),
                .peer = plan.machines_of(group_named(plan, pair.kind->name.callee)),
                .nth = nth,
                .text = pair.kind->name.pattern};
  plan.model.only.emplace_back(rule.kind);
  plan.add(std::move(fault));
}

void add_single_pair(MachinePlan& plan, const CallPair& pair) {
  add_pair(plan, pair, 1, waits(pair) ? plan_wait(plan, plan.activity.longest_lease) : Duration{});
}

/// Two or three faults, which often hit the same kind of call, as a retry of it would.
void add_combination(MachinePlan& plan, std::vector<CallPair> pairs) {
  constexpr Odds third_fault{1, 4}, same_call{1, 3}, long_wait{1, 16};
  constexpr Duration usual_timeout = 30s;  // of HTTP clients, job queues and locks, which no call may show
  constexpr std::uint64_t most_skipped = 8;
  std::ranges::copy(allowed_pairs(plan, true), std::back_inserter(pairs));
  std::vector<CallPair> chosen{plan.one_of(pairs)};
  for (int more = plan.chance(third_fault) ? 2 : 1; more > 0; --more) {
    std::vector<CallPair> next = pairs;
    if (plan.chance(same_call)) std::erase_if(next, [&](const CallPair& pair) { return pair.kind != chosen[0].kind; });
    chosen.push_back(plan.one_of(next));
  }
  const Duration timeout = std::max(plan.activity.longest_lease, plan.chance(long_wait) ? usual_timeout : 0s);
  const Duration wait = std::ranges::any_of(chosen, waits) ? plan_wait(plan, timeout) : Duration{};
  for (const CallPair& pair : chosen)
    add_pair(plan, pair, plan.between(1, std::clamp<std::uint64_t>(pair.kind->count / 2, 1, most_skipped)), wait);
}

}  // namespace

FoundSite as_found_site(const MachinePlan& plan, const KindOfCall& kind) {
  FoundSite site{{SiteName::Kind::Call, kind.name.caller, kind.name.pattern, kind.name.callee}};
  for (std::uint32_t i = 0; i < names_of_call_actions.size(); ++i)
    if (is_allowed_at_call(plan, static_cast<CallAction>(i), kind))
      site.faults.push_back({std::string(names_of_call_actions[i]), i});
  return site;
}

void add_call_fault(MachinePlan& plan, const SitePair& pair) {
  const KindOfCall kind{{pair.site.group, pair.site.peer, pair.site.pattern}};
  const auto action = std::ranges::find(names_of_call_actions, pair.fault) - names_of_call_actions.begin();
  add_single_pair(plan, {&kind, static_cast<CallAction>(action)});
}

bool add_call_combination(MachinePlan& plan, std::uint32_t step) {
  const std::vector<CallPair> pairs = allowed_pairs(plan, false);
  if (pairs.empty()) return false;
  // An expired lease does harm only if a rival has work just then, so every second later run repeats such a pause.
  std::vector<CallPair> repeated = pairs;
  std::erase_if(repeated, [&](const CallPair& pair) { return !aims_at_lease(plan, pair); });
  if (step % 2 == 0 && !repeated.empty()) add_single_pair(plan, repeated[step / 2 % repeated.size()]);
  else add_combination(plan, pairs);
  return true;
}

}  // namespace patterns
}  // namespace faultline
