#include "sim/scenario/file/check_triggers.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "sim/core/words.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {
namespace {

std::string in_quotes_for_problem(std::string_view name) { return "\"" + std::string(name) + "\""; }

/// The faults that a trigger waits for: the key of each reference, and the name.
std::vector<std::pair<std::string, std::string>> references_of(const FaultTrigger& trigger) {
  std::vector<std::pair<std::string, std::string>> all;
  if (is_event_of_fault(trigger.event)) all.emplace_back("fault", trigger.what);
  if (!trigger.after.empty()) all.emplace_back("after", trigger.after);
  return all;
}

std::optional<ProcessId> find_single_process(const Scenario& scenario, const Target& target) {
  if (target == Target{} && scenario.processes.count > 1) return std::nullopt;
  const auto named = named_processes(scenario, target);
  return named && named->size() == 1 ? std::optional(named->front()) : std::nullopt;
}

class TriggerChecker {
 public:
  explicit TriggerChecker(const Scenario& scenario) : scenario_(scenario), plan_(scenario.faults) {
    for (std::size_t line = 0; line < plan_.size(); ++line)
      if (!plan_[line].name.empty()) lines_.try_emplace(plan_[line].name, line);
  }

  std::vector<TriggerProblem> check_meaning() {
    for (line_ = 0; line_ < plan_.size(); ++line_) check_line(plan_[line_]);
    if (problems_.empty() && !lines_.empty()) check_circles();  // a cycle needs named faults
    return std::move(problems_);
  }

  std::vector<TriggerProblem> check_ranks() {
    for (line_ = 0; line_ < plan_.size(); ++line_) {
      const Fault& fault = plan_[line_];
      if (!has_trigger(fault)) continue;
      if (const auto why = why_not_on_ranks(fault))
        add({fault.when ? "when" : "until"}, "a rank sees only the events of its own process, but " + *why);
    }
    return std::move(problems_);
  }

 private:
  void add(std::vector<std::string> keys, std::string message) {
    problems_.push_back({line_, std::move(keys), std::move(message)});
  }

  void check_line(const Fault& fault) {
    if (!fault.name.empty() && lines_.at(fault.name) != line_)
      add({"name"}, "found the name " + in_quotes_for_problem(fault.name) + ", which an earlier fault has");
    for_each_target(fault, [&](const Target& target, std::string_view field) {
      if (!event_role_of(target)) return;
      if (fault.when) check_peer(target, fault, {std::string(field)});
      else add({std::string(field)}, "found a target that refers to an event, but this fault has no \"when\"");
    });
    if (has_trigger(fault) && !scenario_.schedule.events.empty())
      add({fault.when ? "when" : "until"},
          R"(found a fault that waits for an event, but the "events" of the schedule say when each fault begins)");
    if (fault.until && !about(fault).lasts)
      add({"until"}, with_article(about(fault).name) + " fault is instantaneous, so no event can end it");
    if (fault.when) check_trigger(*fault.when, "when", find_line(fault.when->after));
    if (fault.until) check_trigger(*fault.until, "until", &fault);
  }

  const Fault* find_line(const std::string& name) const {
    const auto known = lines_.find(name);
    return known == lines_.end() ? nullptr : &plan_[known->second];
  }

  /// `base` is the fault to whose event the targets of the trigger refer, or null.
  void check_trigger(const FaultTrigger& trigger, const std::string& key, const Fault* base) {
    if (is_event_of_machine(trigger.event) && scenario_.machines.empty())
      add({key, "event"},
          "found the event " + in_quotes_for_problem(name_of(trigger.event)) + R"(, which only "machines" have)");
    if (trigger.nth == 0) add({key, "nth"}, "found 0, but events count from 1");
    if (trigger.latest && *trigger.latest < plan_[line_].at)
      add({key, "latest"}, R"(found a "latest" before "at", so no event would count)");
    for (const auto& [inner, name] : references_of(trigger)) check_reference(trigger, {key, inner}, name);
    for (const auto& [inner, target] : {std::pair{"process", &trigger.process}, std::pair{"peer", &trigger.peer}}) {
      if (std::holds_alternative<RandomTarget>(*target))
        add({key, inner}, "found a random process; name the processes whose events count, or leave this out for all");
      if (!event_role_of(*target)) continue;
      if (base != nullptr) check_peer(*target, *base, {key, inner});
      else if (trigger.after.empty())
        add({key, inner}, "found a reference to an earlier event, but no \"after\" names the fault of that event");
    }
  }

  void check_reference(const FaultTrigger& trigger, const std::vector<std::string>& keys, const std::string& name) {
    if (name.empty()) return add(keys, "this event needs the key \"fault\", with the name of a fault");
    const Fault* other = find_line(name);
    if (other == nullptr) {
      std::vector<std::string> names;
      names.reserve(lines_.size());
      for (const auto& known : lines_) names.push_back(known.first);
      return add(keys, "found " + in_quotes_for_problem(name) + ", but no fault has this \"name\"" +
                           did_you_mean(name, names));
    }
    if (keys.back() != "fault") return;
    if (other == &plan_[line_]) add(keys, "found the name of this fault itself");
    else if (trigger.event == TriggerEvent::Ends && !about(*other).lasts)
      add(keys, with_article(about(*other).name) + " fault has no end; use the event \"begins\"");
  }

  void check_peer(const Target& target, const Fault& base, std::vector<std::string> keys) {
    if (event_role_of(target) != EventRole::Peer || !base.when) return;
    const TriggerEvent event = base.when->event;
    if (has_peer(event) || is_event_of_fault(event)) return;
    add(std::move(keys), "found \"event.peer\", but the event " + in_quotes_for_problem(name_of(event)) +
                             R"( has no peer; only messages and calls have one)");
  }

  /// Begins each line whose references have begun. The first line that remains waits for a circle.
  void check_circles() {
    std::vector<std::size_t> waits(plan_.size()), ready;
    std::multimap<std::string, std::size_t> followers;
    for (std::size_t line = 0; line < plan_.size(); ++line) {
      if (const auto& when = plan_[line].when)
        for (const auto& reference : references_of(*when)) {
          followers.emplace(reference.second, line);
          ++waits[line];
        }
      if (waits[line] == 0) ready.push_back(line);
    }
    for (std::size_t next = 0; next < ready.size(); ++next)
      for (auto [at, end] = followers.equal_range(plan_[ready[next]].name); at != end; ++at)
        if (--waits[at->second] == 0) ready.push_back(at->second);
    if (ready.size() == plan_.size()) return;
    line_ = static_cast<std::size_t>(std::ranges::find_if(waits, [](std::size_t n) { return n > 0; }) - waits.begin());
    add({"when"}, "this fault can never begin, because the faults that it waits for form a cycle");
  }

  std::optional<std::string> why_not_on_ranks(const Fault& fault) const {
    const auto site = find_only_site(scenario_, fault);
    if (!site)
      return "this fault does not act at one named process; give the event one \"process\", and let the fault hit only "
             "that process, or only the messages \"from\" it (a cut or a partition acts at both ends of a link)";
    bool needs_status = false;
    for_each_target(fault, [&](const Target& target, std::string_view) {
      needs_status = needs_status || (!event_role_of(target) && !named_processes(scenario_, target));
    });
    if (needs_status) return "a random target, the leader and a follower depend on all processes";
    if (fault.when)
      if (auto why = why_unseen(*fault.when, *site, false)) return why;
    if (!fault.until) return std::nullopt;
    return why_unseen(*fault.until, *site, !fault.when || !is_event_of_fault(fault.when->event));
  }

  /// `is_base_here`: "event.process" in the trigger means `site`.
  std::optional<std::string> why_unseen(const FaultTrigger& trigger, ProcessId site, bool is_base_here) const {
    const std::string acts = "this fault acts at process " + std::to_string(index(site));
    const bool is_own = find_single_process(scenario_, trigger.process) == site ||
                        (is_base_here && event_role_of(trigger.process) == EventRole::Process);
    if (!is_event_of_fault(trigger.event) && !is_own) return acts + " and waits for events of other processes";
    if (std::holds_alternative<RoleTarget>(trigger.peer) && !event_role_of(trigger.peer))
      return "only the peer knows whether it leads";
    for (const auto& reference : references_of(trigger)) {
      const Fault* other = find_line(reference.second);
      if (other != nullptr && has_trigger(*other) && find_only_site(scenario_, *other) != site)
        return acts + " and waits for the fault " + in_quotes_for_problem(other->name) + " of another process";
    }
    return std::nullopt;
  }

  const Scenario& scenario_;
  const std::vector<Fault>& plan_;
  std::map<std::string, std::size_t> lines_;  // by name
  std::size_t line_ = 0;                      // that is being checked
  std::vector<TriggerProblem> problems_;
};

/// The target at whose processes a fault acts. Null if it also acts at other processes.
template <class F> const Target* acting_target(const F& fault) {
  if constexpr (!requires { fault.cut(1); }) {
    if constexpr (requires { fault.target; }) return &fault.target;
    else if constexpr (requires { fault.both; }) return fault.both ? nullptr : &fault.from;
    else if constexpr (requires { fault.from; }) return &fault.from;
  }
  return nullptr;
}

}  // namespace

std::string TriggerProblem::pointer() const {
  std::string text = "/faults/" + std::to_string(line);
  for (const std::string& key : keys) text += "/" + key;
  return text;
}

std::vector<TriggerProblem> check_triggers(const Scenario& scenario) {
  std::vector<TriggerProblem> problems = TriggerChecker(scenario).check_meaning();
  return problems.empty() && !scenario.schedule.processes.empty() ? check_triggers_on_ranks(scenario) : problems;
}

std::vector<TriggerProblem> check_triggers_on_ranks(const Scenario& scenario) {
  return TriggerChecker(scenario).check_ranks();
}

std::optional<ProcessId> find_only_site(const Scenario& scenario, const Fault& fault) {
  const Target* target = std::visit([](const auto& kind) { return acting_target(kind); }, fault.what);
  if (target == nullptr) return std::nullopt;
  const bool is_of_event = fault.when && !is_event_of_fault(fault.when->event);
  if (is_of_event && event_role_of(*target) == EventRole::Process) target = &fault.when->process;
  return find_single_process(scenario, *target);
}

}  // namespace faultline
