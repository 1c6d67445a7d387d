#include "sim/fault/fault.hpp"

#include <algorithm>
#include <set>

#include "sim/fault/kill.hpp"

namespace faultline {

/// For both functions below, whose faults differ in `const`.
static void each_target(auto& fault, const auto& use) {
  std::visit(
      [&]<class F>(F& f) {
        F::fields([&]<class T>(std::string_view name, T std::remove_const_t<F>::* field, const FieldRule&) {
          if constexpr (std::is_same_v<T, Target>) use(f.*field, name);
          if constexpr (std::is_same_v<T, std::vector<Target>>)
            for (auto& group : f.*field) use(group, name);
        });
      },
      fault.what);
}
void for_each_target(Fault& fault, const std::function<void(Target&, std::string_view)>& use) {
  each_target(fault, use);
}
void for_each_target(const Fault& fault, const std::function<void(const Target&, std::string_view)>& use) {
  each_target(fault, use);
}

std::vector<Target>* groups_of(Fault& fault) {
  std::vector<Target>* groups = nullptr;
  std::visit(
      [&]<class F>(F& f) {
        F::fields([&]<class T>(std::string_view, T F::* field, const FieldRule&) {
          if constexpr (std::is_same_v<T, std::vector<Target>>) groups = &(f.*field);
        });
      },
      fault.what);
  return groups;
}

const FaultAbout& about(const Fault& fault) {
  if (is_kill(fault)) return about_kill;
  return std::visit([]<class F>(const F&) -> const FaultAbout& { return F::about; }, fault.what);
}
std::string sentence(const Fault& fault) {
  return std::visit([](const auto& f) { return f.sentence(); }, fault.what);
}
std::string sentence_with_events(const Fault& fault) {
  std::string text = sentence(fault);
  if (fault.when) text += " " + in_words(*fault.when);
  if (fault.until) text += "; this ends " + in_words(*fault.until);
  return text;
}

Time latest_beginning(const Fault& fault, Time end) {
  if (!fault.when) return fault.at;
  return std::min(end, fault.when->latest.value_or(end) + fault.when->delay);
}

void remove_orphans(std::vector<Fault>& plan) {
  std::set<std::string> names;
  const auto is_orphan = [&](const std::optional<FaultTrigger>& trigger) {
    if (!trigger) return false;
    if (is_event_of_fault(trigger->event) && !names.contains(trigger->what)) return true;
    return !trigger->after.empty() && !names.contains(trigger->after);
  };
  for (bool has_changed = true; has_changed;) {
    names.clear();
    for (const Fault& fault : plan) names.insert(fault.name);
    has_changed = std::erase_if(plan, [&](const Fault& fault) { return is_orphan(fault.when); }) > 0;
  }
  for (Fault& fault : plan)
    if (is_orphan(fault.until)) fault.until.reset();
}

}  // namespace faultline
