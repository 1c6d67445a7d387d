#include "faults/shrinking/simpler_triggers.hpp"

#include <algorithm>
#include <map>

#include "faults/shrinking/shrink.hpp"
#include "sim/scenario/file/check_triggers.hpp"

namespace faultline {
namespace {

/// Notes when the lines of the plan begin and end.
struct TimesOfLines final : Sink {
  std::map<std::size_t, Time> began, ended;
  void add(const Record& r) override {
    if (r.kind == Kind::Fault) began[r.number] = r.at;
    if (r.kind == Kind::Heal) ended[r.number] = r.at;
  }
};

bool has_event_target(const Fault& fault) {
  bool found = false;
  for_each_target(fault, [&](const Target& target, std::string_view) { found = found || event_role_of(target); });
  return found;
}

bool is_named_by_trigger(const std::vector<Fault>& plan, const std::string& name) {
  const auto names_it = [&](const std::optional<FaultTrigger>& trigger) {
    return trigger && (trigger->after == name || (is_event_of_fault(trigger->event) && trigger->what == name));
  };
  return std::ranges::any_of(plan, [&](const Fault& fault) { return names_it(fault.when) || names_it(fault.until); });
}

/// Each form differs from the trigger in one thing.
std::vector<FaultTrigger> simpler_forms(const FaultTrigger& trigger) {
  std::vector<FaultTrigger> all;
  const auto add = [&](const auto& change) {
    FaultTrigger simpler = trigger;
    change(simpler);
    if (simpler != trigger && !std::ranges::contains(all, simpler)) all.push_back(simpler);
  };
  add([](FaultTrigger& t) {
    if (t.after.empty()) return;
    t.after.clear();
    for (Target* target : {&t.process, &t.peer})
      if (event_role_of(*target)) *target = Target{};
  });
  add([](FaultTrigger& t) { t.latest.reset(); });
  for (const std::uint64_t nth : {std::uint64_t{1}, trigger.nth / 2, trigger.nth - 1})
    add([&](FaultTrigger& t) { t.nth = std::max<std::uint64_t>(nth, 1); });
  add([](FaultTrigger& t) { t.delay = {}; });
  for (const Duration delay : {rounded(trigger.delay / 2, 1), rounded(trigger.delay, 1), rounded(trigger.delay, 2)})
    add([&](FaultTrigger& t) { t.delay = delay; });
  add([](FaultTrigger& t) { t.peer = Target{}; });
  add([](FaultTrigger& t) { t.process = Target{}; });
  add([](FaultTrigger& t) { t.text.clear(); });
  return all;
}

/// Forms in which "at" is near to the event, so that the line need not count events or wait for another line.
void add_forms_with_time(const Fault& fault, const FaultTrigger& when, Time began, std::vector<Fault>& all) {
  Fault timed = fault;
  if (is_event_of_fault(when.event)) {  // the other line can then go
    timed.when.reset();
    timed.at = began;
    if (!has_event_target(fault)) all.push_back(timed);
  } else if (when.nth > 1 || !when.after.empty()) {
    FaultTrigger first = when;
    first.nth = 1;
    first.after.clear();
    timed.when = first;
    timed.at = began - when.delay;
    all.push_back(timed);
  }
}

}  // namespace

std::vector<Fault> with_event_targets(std::vector<Fault> resolved_plan, const std::vector<Fault>& plan) {
  for (std::size_t line = 0; line < plan.size(); ++line)
    if (has_event_target(plan[line])) resolved_plan[line] = plan[line];
  return resolved_plan;
}

std::vector<Fault> simpler_triggers(const Scenario& scenario, std::size_t line, bool may_run) {
  const Fault& fault = scenario.faults[line];
  std::vector<Fault> all;
  const auto add = [&]() -> Fault& { return all.emplace_back(fault); };
  if (!fault.name.empty() && !is_named_by_trigger(scenario.faults, fault.name)) add().name.clear();
  if (fault.until) {
    add().until.reset();
    for (const FaultTrigger& simpler : simpler_forms(*fault.until)) add().until = simpler;
  }
  if (!fault.when) return all;
  for (const FaultTrigger& simpler : simpler_forms(*fault.when)) add().when = simpler;
  if (fault.at > Time{}) add().at = Time{};
  if (!may_run) return all;
  TimesOfLines times;
  try_scenario(scenario, {.liveness = false, .sink = &times});
  if (times.began.contains(line)) add_forms_with_time(fault, *fault.when, times.began.at(line), all);
  return all;
}

std::optional<Scenario> with_times_for_ranks(Scenario s, Duration delay) {
  TimesOfLines times;
  const std::vector<Fault> resolved = try_scenario(s, {.plan = true, .liveness = false, .sink = &times}).plan;
  for (;;) {
    std::vector<TriggerProblem> problems = check_triggers(s);  // a line may have needed the event of a replaced one
    if (problems.empty()) problems = check_triggers_on_ranks(s);
    if (problems.empty()) return s;
    const std::size_t line = problems.front().line;
    Fault& fault = s.faults.at(line);
    if (!has_trigger(fault) || !times.began.contains(line)) return {};
    fault = resolved.at(line);
    if (fault.when) fault.at = times.began.at(line) + delay;
    if (fault.until && times.ended.contains(line))
      fault.lasts = std::max(times.ended.at(line) + delay - fault.at, Duration{1});
    fault.when.reset();
    fault.until.reset();
  }
}

}  // namespace faultline
