#include "machines/search/call_faults.hpp"

#include "machines/rpc/summary.hpp"
#include "machines/search/plan.hpp"
#include "machines/search/service_faults.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

struct CallActionRule {
  TriggerEvent event;
  std::string_view kind;  ///< of fault
  CallFault::Effect effect{};
};
/// By CallAction.
constexpr std::array<CallActionRule, static_cast<std::size_t>(CallAction::CloseIdle)> call_action_rules{{
    {TriggerEvent::Returns, CallFault::about.name, CallFault::Effect::Lose},
    {TriggerEvent::Calls, about_kill.name},
    {TriggerEvent::Calls, PauseFault::about.name},
    {TriggerEvent::Returns, about_kill.name},
    {TriggerEvent::Returns, PauseFault::about.name},
    {TriggerEvent::Calls, CallFault::about.name, CallFault::Effect::Fail},
    {TriggerEvent::Calls, CallFault::about.name, CallFault::Effect::Delay},
    {TriggerEvent::Calls, TerminateFault::about.name},
    {TriggerEvent::Returns, CallFault::about.name, CallFault::Effect::Close},
    {TriggerEvent::Returns, CallFault::about.name, CallFault::Effect::Lose},
}};

/// The most common bugs come first: unsafe retries, dual writes, expired leases. A service has few pairs, so it is
/// early.
constexpr std::array<CallAction, names_of_call_actions.size()> order_of_call_actions = [] {
  using enum CallAction;
  return std::array{ShortOutage, IdleOutage, LongOutage, Move,       Lose, CloseIdle, Close,    KillBefore,
                    PauseBefore, KillAfter,  Repeat,     PauseAfter, Fail, Delay,     Terminate};
}();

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
  if (caller.is_client) return caller.workload && caller.workload->retries > 0;
  return !caller.is_trusted || caller.is_managed || std::ranges::none_of(scenario.machines, is_under_test);
}

bool is_request_to_service(const MachineGroup& caller, const MachineGroup& callee, const Scenario& scenario) {
  return scenario.is_application && caller.is_client && is_under_test(callee) && callee.leader.empty() &&
         callee.roles.empty();
}

CallFaultOfPlan as_call_fault(const SitePair& pair) {
  const auto action = std::ranges::find(names_of_call_actions, pair.fault) - names_of_call_actions.begin();
  return {{pair.site.group, pair.site.peer, pair.site.pattern, pair.site.place != 0}, static_cast<CallAction>(action)};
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

bool stops_caller(CallAction action) {
  return action == CallAction::Terminate || rule_of(action).kind == about_kill.name;
}

/// The machines at whose calls the action may happen.
Nodes callers_for(const MachinePlan& plan, CallAction action, const KindOfCall& kind) {
  return without(plan.machines_of(plan.group_named(kind.name.caller)),
                 stops_caller(action) ? plan.model.spared : Nodes{});
}

bool is_allowed_at_call(const MachinePlan& plan, CallAction action, const KindOfCall& kind) {
  if (kind.name.pattern.empty() || action >= CallAction::CloseIdle)
    return kind.name.pattern.empty() && is_allowed_at_service(plan, {kind.name, action});
  const CallActionRule& rule = rule_of(action);
  const MachineGroup &caller = plan.group_named(kind.name.caller), &callee = plan.group_named(kind.name.callee);
  const bool may_terminate = plan.has_call_kind(TerminateFault::about.name) && plan.model.restarts;
  // A setup need not survive its own interruption, if it has used a server.
  if (kind.name.is_of_boot && (action != CallAction::KillAfter || !caller.setup.empty())) return false;
  if (action == CallAction::Terminate && is_request_to_service(caller, callee, plan.scenario))
    return may_terminate && without(plan.machines_of(callee), plan.model.spared) == plan.machines_of(callee);
  if (!is_searched_call(caller, callee, plan.scenario) || (action == CallAction::Repeat && kind.count < 2))
    return false;
  if (rule.kind == CallFault::about.name)
    return plan.has_call_kind(rule.kind) && (action == CallAction::Delay ? plan.model.late : plan.model.lost);
  if (!is_under_test(caller) || callers_for(plan, action, kind).empty()) return false;
  if (action == CallAction::Terminate) return may_terminate;
  return plan.has_kind(rule.kind) && (rule.kind != about_kill.name || plan.model.restarts);
}

/// Those that can be combined.
std::vector<CallPair> allowed_pairs(const MachinePlan& plan, bool needs_fault) {
  std::vector<CallPair> pairs;
  for (const KindOfCall& kind : plan.activity.calls) {
    if (kind.needs_fault != needs_fault || kind.name.is_of_boot || kind.name.pattern.empty()) continue;
    if (!is_searched_call(plan.group_named(kind.name.caller), plan.group_named(kind.name.callee), plan.scenario))
      continue;
    for (const CallAction action : order_of_call_actions)
      if (action < CallAction::Repeat && is_allowed_at_call(plan, action, kind)) pairs.push_back({&kind, action});
  }
  return pairs;
}

bool waits(const CallPair& pair) {
  return pair.action == CallAction::Delay || rule_of(pair.action).kind == PauseFault::about.name;
}

/// During a long pause, others may redo the victim's work and so hide its stale write. A pause before a call therefore
/// only outlasts the lease. The pause after the previous call is a long one at nearly the same point.
bool aims_at_lease(const MachinePlan& plan, const CallPair& pair) {
  return pair.action == CallAction::PauseBefore && plan.activity.longest_lease > Duration{};
}

void add_pair(MachinePlan& plan, const CallPair& pair, std::uint64_t nth, Duration wait) {
  const CallActionRule& rule = rule_of(pair.action);
  const Target caller = event_target(EventRole::Process);
  const bool is_of_client = plan.group_named(pair.kind->name.caller).is_client;
  Fault fault{.at = plan.ready, .lasts = {}, .what = CallFault{rule.effect}};
  if (rule.kind == about_kill.name) fault = {plan.ready, plan.short_downtime(), CrashFault{caller, true}};
  if (rule.kind == PauseFault::about.name) fault.what = PauseFault{caller};
  if (pair.action == CallAction::Terminate)
    fault.what = TerminateFault{is_of_client ? event_target(EventRole::Peer) : caller, with_two_digits(plan.tenth())};
  if (waits(pair)) fault.lasts = aims_at_lease(plan, pair) ? time_to_outlast(plan.activity.longest_lease) : wait;
  fault.when = {.event = rule.event,
                .process = callers_for(plan, pair.action, *pair.kind),
                .peer = plan.machines_of(plan.group_named(pair.kind->name.callee)),
                .nth = nth,
                .text = pair.kind->name.pattern};
  if (pair.action == CallAction::Terminate && is_of_client) fault.when->delay = 1500us;  // it has arrived by then
  if (pair.kind->name.is_of_boot) {
    fault.at = {};
    fault.when->latest = plan.ready;
  }
  plan.model.only.emplace_back(rule.kind);
  plan.add(std::move(fault));
}

void add_single_pair(MachinePlan& plan, const CallPair& pair) {
  add_pair(plan, pair, 1, waits(pair) ? plan.make_room_to_outlast(plan.activity.longest_lease) : Duration{});
}

/// A repeated or lost read does less harm than a write.
bool is_read_or_handshake(const CallName& call) {
  constexpr std::array words{"AUTH", "CLIENT", "GET", "HEAD", "HELLO", "INFO", "PING", "SELECT", "SHOW"};
  const std::string first = rpc::in_upper_case(call.pattern.substr(0, call.pattern.find(' ')));
  return std::ranges::contains(words, first);
}

/// Enough to exhaust the usual pools of connections and threads, if each fault leaks one.
void add_repetition(MachinePlan& plan, const KindOfCall& kind) {
  constexpr std::int64_t times = 24;
  constexpr Duration longest_extension = 60s;
  const Duration gap = 10 * plan.tenth() / static_cast<std::int64_t>(std::max<std::uint64_t>(kind.count, 1));
  const Duration missing = gap * times * 3 / 2 - (*plan.deadline - plan.ready);
  if (missing > Duration{}) plan.extend_run(std::min(2 * missing, longest_extension));
  for (std::uint64_t nth = 1; nth <= times; ++nth) add_pair(plan, {&kind, CallAction::Repeat}, nth, {});
}

/// Two or three faults, which often hit the same kind of call, as a retry of it would.
void add_combination(MachinePlan& plan, std::vector<CallPair> pairs) {
  constexpr Odds third_fault{1, 4}, same_call{1, 3}, long_wait{1, 16};
  constexpr std::uint64_t most_skipped = 8;
  std::ranges::copy(allowed_pairs(plan, true), std::back_inserter(pairs));
  std::vector<CallPair> chosen{plan.one_of(pairs)};
  for (int more = plan.chance(third_fault) ? 2 : 1; more > 0; --more) {
    std::vector<CallPair> next = pairs;
    if (plan.chance(same_call)) std::erase_if(next, [&](const CallPair& pair) { return pair.kind != chosen[0].kind; });
    chosen.push_back(plan.one_of(next));
  }
  const Duration timeout = std::max(plan.activity.longest_lease, plan.chance(long_wait) ? usual_timeout : 0s);
  const Duration wait = std::ranges::any_of(chosen, waits) ? plan.make_room_to_outlast(timeout) : Duration{};
  for (const CallPair& pair : chosen)
    add_pair(plan, pair, plan.between(1, std::clamp<std::uint64_t>(pair.kind->count / 2, 1, most_skipped)), wait);
}

}  // namespace

std::vector<FoundSite> found_call_sites(const MachinePlan& plan) {
  constexpr std::uint32_t rank_of_boot = 5;  // a broken migration stops the whole service
  constexpr std::uint32_t demotion_of_read = 4;
  std::vector<KindOfCall> kinds = plan.activity.calls;
  for (const MachineGroup& group : plan.scenario.machines)
    if (!group.is_client) kinds.push_back({{.callee = group.name}});
  std::vector<FoundSite> sites;
  for (const KindOfCall& kind : kinds) {
    const CallName& name = kind.name;
    FoundSite site{{SiteName::Kind::Call, name.caller, name.pattern, name.callee, name.is_of_boot ? 1U : 0U}};
    for (std::uint32_t rank = 0; rank < order_of_call_actions.size(); ++rank)
      if (const CallAction action = order_of_call_actions[rank]; is_allowed_at_call(plan, action, kind))
        site.faults.push_back(
            {std::string(names_of_call_actions[static_cast<std::size_t>(action)]),
             name.is_of_boot ? rank_of_boot : rank + (is_read_or_handshake(name) ? demotion_of_read : 0)});
    if (!site.faults.empty()) sites.push_back(std::move(site));
  }
  return sites;
}

bool can_combine_calls(const MachinePlan& plan) { return !allowed_pairs(plan, false).empty(); }

void add_call_fault(MachinePlan& plan, const CallFaultOfPlan& pair) {
  if (pair.call.pattern.empty()) return add_service_fault(plan, pair);
  const auto known = std::ranges::find(plan.activity.calls, pair.call, &KindOfCall::name);
  const KindOfCall kind = known == plan.activity.calls.end() ? KindOfCall{pair.call} : *known;
  if (pair.action == CallAction::Repeat) add_repetition(plan, kind);
  else add_single_pair(plan, {&kind, pair.action});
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
