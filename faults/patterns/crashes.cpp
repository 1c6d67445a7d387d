// Permanent crashes, at most as many as the model tolerates. Many interrupt a broadcast.
#include <set>

#include "faults/patterns/patterns.hpp"
#include "faults/plan/spared.hpp"

namespace faultline::patterns {
namespace {

/// Returns all lists of processes in the parameters and commands of the scenario, such as the members of a log.
std::vector<Nodes> groups_in(const Scenario& s) {
  std::vector<Nodes> groups;
  const auto add = [&](const auto& add, const json::Value& value) -> void {
    Nodes group;
    std::string allowed;
    if (json::get(value, group, allowed) && !group.empty()) groups.push_back(std::move(group));
    if (const auto* object = std::get_if<json::Object>(&value.is))
      for (const auto& [_, field] : *object) add(add, field);
  };
  const auto add_text = [&](const std::string& text) {
    if (text.find('[') == text.npos) return;
    if (const auto value = json::parse(text)) add(add, *value);
  };
  for (const auto& [_, text] : s.protocol.parameters) add_text(text);
  for (const Work& work : s.workload)
    for (const auto& [_, text] : work.fields) add_text(text);
  return groups;
}

/// Each group must keep a correct majority, except in a brief run, which is checked only for safety.
bool may_be_faulty(const SwarmPlan& plan, const std::set<ProcessId>& faulty) {
  return plan.brief || std::ranges::all_of(groups_in(plan.scenario), [&](const Nodes& group) {
           const auto lost = std::ranges::count_if(group, [&](ProcessId p) { return faulty.contains(p); });
           return 2 * static_cast<std::size_t>(lost) < group.size();
         });
}

void crash_at_random_time(SwarmPlan& plan, ProcessId p) {
  constexpr Odds between_steps{1, 3};
  const Time at = plan.draw_time();
  if (plan.chance(between_steps)) return plan.add({at, {}, CrashFault{std::vector{p}}});
  const Time then = plan.time_of_request(p, at);
  const Duration last = plan.draw_last_moments();
  plan.crash_while_sending(p, then, last, plan.some_processes(plan.size()));
}

}  // namespace

void add_crashes(SwarmPlan& plan) {
  constexpr Odds stops_service{1, 4};
  std::set<ProcessId> faulty;  // the processes that already crash in the given scenario
  for (const Fault& f : plan.scenario.faults)
    if (auto* crash = std::get_if<CrashFault>(&f.what))
      if (auto* named = std::get_if<Nodes>(&crash->target)) faulty.insert(named->begin(), named->end());
  faulty.insert(plan.liars.begin(), plan.liars.end());
  const auto most = std::min(plan.tolerated_crashes(), plan.size());
  auto count = faulty.size() >= most ? 0 : plan.below(most - faulty.size() + 1);
  if (!plan.has(SwarmHabit::CrashForGood)) count = 0;
  // If a service stops while one process is down, such a run has little to check.
  if (plan.port().traits.needs_all_up && !plan.options.swarm && !plan.chance(stops_service)) count = 0;
  auto victims = plan.shuffled(plan.nodes);
  std::erase_if(victims, [&](ProcessId p) { return faulty.contains(p) || is_spared_by_model(p, plan.options); });
  Nodes crashing, others;  // if a process may not crash, the next one may crash instead
  for (ProcessId p : victims) {
    const bool is_wanted = crashing.size() < count && faulty.insert(p).second;
    const bool may_crash = is_wanted && may_be_faulty(plan, faulty);
    if (is_wanted && !may_crash) faulty.erase(p);
    (may_crash ? crashing : others).push_back(p);
  }
  if (plan.crashes_form_a_chain && crashing.size() > 1 && !others.empty()) {
    crashing.push_back(others.front());
    return add_timed_crash_chain(plan, crashing);
  }
  for (ProcessId p : crashing) crash_at_random_time(plan, p);
}

void add_later_crash(AimedPlan& plan) {
  const ProcessId victim = plan.any_node();
  if (plan.may_crash_permanently(victim))
    plan.add({plan.moment.at + plan.any_scale(plan.last - plan.moment.at, 6), {}, CrashFault{std::vector{victim}}});
}

/// Without a trigger for the step, the crash comes later.
void crash_at_step(AimedPlan& plan, std::optional<FaultTrigger> trigger) {
  constexpr Odds any_victim{1, 4};
  if (!trigger) return add_later_crash(plan);
  const ProcessId victim = plan.chance(any_victim) ? plan.any_node() : plan.moment.process;
  if (!plan.may_crash_permanently(victim)) return;
  if (plan.half()) {
    if (trigger->event == TriggerEvent::Sends) {
      trigger->nth = plan.between(1, std::max(plan.size(), 3u) - 2);
      trigger->delay = {};
    }
    plan.add({plan.moment.at, {}, CrashFault{std::vector{victim}}, trigger});
  } else plan.crash_while_sending(victim, plan.moment.at, Duration(1), plan.one_side());
}

/// Nodes crash while they send messages of one type, so that only some peers receive them.
void crash_senders(AimedPlan& plan) {
  const std::string type = plan.draw_message_type();
  for (auto n = plan.between(1, 3); n > 0; --n) {
    const std::vector victim{plan.any_node()};
    if (!plan.may_crash_permanently(victim.front())) continue;
    const std::uint64_t nth = plan.between(1, plan.half() ? plan.size() : 3 * plan.size());
    const FaultTrigger trigger{
        .event = TriggerEvent::Sends, .what = type, .process = victim, .nth = nth, .latest = plan.last};
    plan.add({plan.moment.at, {}, CrashFault{victim}, trigger});
  }
}

}  // namespace faultline::patterns
