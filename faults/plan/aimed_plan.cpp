#include "faults/plan/aimed_plan.hpp"

#include <set>

#include "check/judge/judge.hpp"
#include "faults/plan/recipe.hpp"
#include "faults/plan/spared.hpp"
#include "faults/services.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline::patterns {

bool has_leader_hook(const Layer& root) {
  return std::ranges::any_of(algorithms_of(root), [](const Algorithm* algorithm) { return algorithm->hooks.leader; });
}

std::string name_of_type(std::uint32_t id) {
  const Type* type = id == 0 ? nullptr : find_type(id);
  return type ? std::string(type->name) : "";
}

AimedPlan::AimedPlan(Scenario& s, const FuzzTarget& target, const GenerateOptions& chosen)
    : StackPlan(s, Key(s.seed, stream("aim")), chosen),
      user_scenario(target.scenario ? &*target.scenario : nullptr),
      may_change_workload(!user_scenario || target.may_change_workload),
      deployment(deploy(s)),
      is_byzantine(is_for_liars(deployment.main()->root())),
      timer(unit_of(*deployment.main())) {
  set_stack(deployment.main());
  set_nodes(std::min(s.processes.members(), s.processes.count - count_services(deployment, s.processes.count)));
  has_leader = has_leader_hook(root());
  // The user's faults stay, as do those that make nodes Byzantine, separate twins or break an assumption.
  for (const Fault& fault : s.faults)
    if (is_given(fault) || std::holds_alternative<LieFault>(fault.what) || deployment.has_twins() || options.without)
      fixed.push_back(fault);
}

void AimedPlan::aim_at(const FaultAim& aim) {
  reseed(Key(aim.seed, stream("aim")));
  keep_faults();
  events = aim.events;
  std::erase_if(events, [&](const EventClass& event) {  // those of other stacks
    const bool is_timer = event.event == TriggerEvent::Timer;
    const auto declares_it = [&](const Algorithm* algorithm) {
      return std::ranges::contains(is_timer ? algorithm->timers : algorithm->messages, event.type, &Type::id);
    };
    return (is_timer || has_peer(event.event)) && std::ranges::none_of(algorithms, declares_it);
  });

  // A program does not declare its timers, so only its runs show the time scale.
  const TimeScale& seen = aim.scale;
  const Duration run = user_scenario ? user_scenario->until.time_since_epoch() : Duration{};
  const Duration observed =
      std::max({std::min(timer, run / 20), std::min(seen.timer, run / 2), seen.first_answer, Duration(1000)});
  unit = std::min(user_scenario ? observed : timer, longest_unit);
  latency = calm_latency > Duration{} ? calm_latency : unit / 64;
  if (seen.latency > Duration{}) latency = std::min(seen.latency, unit);

  moment = aim.moment;
  if (!is_step() && user_scenario) moment.at = Time{seen.ready.time_since_epoch() / 2 * static_cast<int>(below(3))};
  const Duration span = unit * static_cast<int>(is_step() ? power_of_two(1, 4) : between(3, 8));
  const bool would_multiply_run = user_scenario && unit > run / 8;
  last = moment.at + (would_multiply_run ? span / 3 : span);
}

bool AimedPlan::has(AimedHabit habit) const {
  using enum AimedHabit;
  static const std::map<AimedHabit, int> percent{{TameNetwork, 50},   {Stragglers, 20}, {Restarts, 25},
                                                 {MemberChanges, 45}, {Episodes, 65},   {ManyKeys, 25}};
  const Key key = Key(scenario.seed, stream("habit")).of(static_cast<std::uint64_t>(habit));
  return Choices(key).chance({percent.at(habit), 100});
}

/// The seed may allow fewer permanent crashes than the model, because a disagreement needs two survivors.
bool AimedPlan::may_crash_permanently(ProcessId victim) const {
  if (deployment.is_liar(victim) || is_spared_by_model(victim, options)) return false;
  std::set<ProcessId> faulty;
  for (const ProcessId p : nodes)
    if (deployment.is_liar(p)) faulty.insert(p);
  for (const Fault& fault : scenario.faults) {
    const auto* crash = std::get_if<CrashFault>(&fault.what);
    if (!crash || (fault.lasts && model.restarts)) continue;
    const auto* named = std::get_if<Nodes>(&crash->target);
    if (!named || named->empty()) return false;
    faulty.insert(named->begin(), named->end());
  }
  const auto most = tolerated_crashes();
  const auto wanted = most == 0 ? 0 : Choices(Key(scenario.seed, stream("crashes"))).between(1, most);
  const bool is_new = faulty.insert(victim).second;  // if not, its earlier crash may wait for an event in vain
  return (!is_new || faulty.size() <= wanted) && allows({{}, {}, CrashFault{}});
}

ProcessId AimedPlan::other_than(ProcessId p) {
  if (index(p) >= size() || size() == 1) return any_node();
  return ProcessId{static_cast<std::uint32_t>((index(p) + 1 + below(size() - 1)) % size())};
}

Nodes AimedPlan::sample(std::uint64_t count) {
  Nodes some;
  for (std::uint32_t p = 0; p < size(); ++p)
    if (below(size() - p) < count - some.size()) some.push_back(ProcessId{p});
  return some;
}

/// The delay between an event and its fault.
Duration AimedPlan::draw_delay() {
  constexpr std::optional<Duration> inside_step = Duration{}, after_step = Duration(1), messages_in_flight;
  const auto delay = weighted<std::optional<Duration>>({{3, inside_step}, {3, after_step}, {2, messages_in_flight}});
  return delay ? *delay : any_scale(4 * latency, 3);
}

std::optional<EventClass> AimedPlan::draw_event() {
  constexpr Odds election{1, 5};
  if (has_leader && chance(election)) return EventClass{TriggerEvent::Leads, 0};
  if (events.empty()) return {};
  return one_of(events);
}

std::string AimedPlan::draw_message_type() {
  std::vector<std::uint32_t> types;
  for (const EventClass& event : events)
    if (has_peer(event.event)) types.push_back(event.type);
  return types.empty() ? "" : name_of_type(one_of(types));
}

/// The trigger waits for the event at any node.
FaultTrigger AimedPlan::draw_trigger(const EventClass& event) {
  FaultTrigger trigger{.event = event.event, .what = name_of_type(event.type), .delay = draw_delay(), .latest = last};
  if (size() < scenario.processes.count) trigger.process = sample(size());
  return trigger;
}

ProcessId AimedPlan::draw_client() {
  const auto p = weighted<ProcessId>({{1, moment.process}, {1, moment.leader}, {2, nobody}});
  return index(p) < size() ? p : any_node();
}

/// In most scenarios all commands have the same key, so that they conflict.
Work AimedPlan::draw_request(ProcessId by, Access access) {
  const RequestInfo& request = one_of(port().request_infos);
  Work work;
  work.request = short_name(*request.type);
  work.by = {request.by_first ? ProcessId{0} : by};
  if (scenario.processes.clients > 0 && algorithms.front()->runs_program) {  // only remote clients call a program
    Nodes own;
    for (std::uint32_t p = scenario.processes.members(); p < scenario.processes.count; ++p)
      if (p % size() == index(by)) own.push_back(ProcessId{p});
    work.by = {own.empty() ? ProcessId{scenario.processes.members()} : one_of(own)};
  }
  if (!request.process_fields.empty()) work.to = {draw_client()};
  if (!request.has_payload) return work;
  for (const CommandInfo* command : commands) {
    const Access needed = command->type->read_only ? Access::Reads : Access::Writes;
    if (command->by_hand || (access != Access::Anything && access != needed)) continue;
    work.commands.mix.emplace(short_name(*command->type), 1);
    if (command->has_key && !has(AimedHabit::ManyKeys)) work.commands.space.keys = 1;
  }
  return work;
}

}  // namespace faultline::patterns
