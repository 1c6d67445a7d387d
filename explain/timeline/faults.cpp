#include "explain/timeline/faults.hpp"

#include <algorithm>

#include "sim/core/vocabulary.hpp"
#include "sim/fault/fault.hpp"

namespace faultline::explain {

/// The processes of all sides that are no majority.
static std::vector<ProcessId> outside_of_majority(std::vector<Target> sides, const std::vector<ProcessId>& others,
                                                  std::uint32_t processes) {
  sides.emplace_back(others);
  std::vector<ProcessId> all;
  for (const Target& side : sides)
    if (2 * resolved(side).size() <= processes) all.insert(all.end(), resolved(side).begin(), resolved(side).end());
  std::ranges::sort(all);
  return all;
}

std::vector<ProcessId> hit_by(const Fault& fault, std::uint32_t processes) {
  Fault copy = fault;
  if (const std::vector<Target>* groups = groups_of(copy)) {
    std::vector<ProcessId> smallest, others;
    for (std::uint32_t p = 0; p < processes; ++p) others.push_back(ProcessId{p});
    for (const Target& group : *groups) {
      const std::vector<ProcessId>& members = resolved(group);
      std::erase_if(others, [&](ProcessId p) { return std::ranges::count(members, p) > 0; });
      if (smallest.empty() || members.size() < smallest.size()) smallest = members;
    }
    if (groups->size() + !others.empty() > 2) return outside_of_majority(*groups, others, processes);
    return !others.empty() && others.size() < smallest.size() ? others : smallest;
  }
  std::vector<ProcessId> hit;
  for_each_target(fault, [&](const Target& target, std::string_view) {
    if (hit.empty()) hit = resolved(target);  // the first target: the others are the far ends of links
  });
  return hit;
}

bool is_momentary(const Fault& fault) {
  if (const auto* call = std::get_if<CallFault>(&fault.what)) return call->effect != CallFault::Effect::Delay;
  if (const auto* syscall = std::get_if<SyscallFault>(&fault.what)) return !syscall->is_delay();
  return std::visit(
      [&](const auto& f) {
        if constexpr (requires(ProcessCondition& c) { f.change(c, 0); }) {
          ProcessCondition condition;
          f.change(condition, 0);
          return condition == ProcessCondition{};
        }
        return !about(fault).lasts;
      },
      fault.what);
}

ShownFault show_fault(const Fault& fault, std::uint32_t processes) {
  ShownFault shown{.label = std::string(about(fault).name),
                   .text = sentence_with_events(fault),
                   .is_crash = std::holds_alternative<CrashFault>(fault.what),
                   .is_pause = std::holds_alternative<PauseFault>(fault.what),
                   .is_momentary = is_momentary(fault)};
  for (const ProcessId p : hit_by(fault, processes)) {
    shown.hit.push_back(index(p));
    shown.label +=
        (shown.hit.size() == 1 ? " " : ", ") + Vocabulary::current().name_of(p).value_or(std::to_string(index(p)));
  }
  return shown;
}

}  // namespace faultline::explain
