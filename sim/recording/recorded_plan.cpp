#include "sim/recording/recorded_plan.hpp"

#include <algorithm>
#include <map>

#include "sim/scenario/deploy.hpp"
#include "sim/scenario/read.hpp"

namespace faultline {
namespace {

std::optional<Scenario> scenario_with_plan(const RecordingHead& head) {
  PartlyRead read = read_partly(head.scenario, "the recording");
  const auto is_in_plan = [](const Problem& p) { return p.pointer.starts_with("/faults"); };
  if (read.scenario.processes.count != head.ranks || read.problems.size() >= most_problems ||
      std::ranges::any_of(read.problems, is_in_plan))
    return {};
  return std::move(read.scenario);
}

struct FirstResolution {
  Time at;
  const ResolvedTargets* targets;
};

/// By line of the plan: when the first rank got its targets.
std::map<std::uint64_t, FirstResolution> first_resolutions(std::span<const Recording> recordings) {
  std::map<std::uint64_t, FirstResolution> first;
  for (const Recording& recording : recordings)
    for (const Entry& entry : recording.entries) {
      const auto* batch = std::get_if<Batch>(&entry);
      if (!batch) continue;
      for (const ResolvedTargets& targets : batch->resolved_targets) {
        FirstResolution& known = first.try_emplace(targets.line, FirstResolution{batch->at, &targets}).first->second;
        known.at = std::min(known.at, batch->at);
      }
    }
  return first;
}

/// Replaces the targets of the fault by those that the ranks got. Returns false if these are of another fault.
bool set_recorded_targets(Fault& fault, const ResolvedTargets& recorded) {
  if (auto* groups = groups_of(fault)) groups->resize(recorded.targets.size());
  std::size_t count = 0;
  for_each_target(fault, [&](Target& target, std::string_view) {
    if (count < recorded.targets.size()) target = recorded.targets[count];
    ++count;
  });
  return count == recorded.targets.size();
}

/// Replaces each group in the targets of the fault by its processes. Returns false if a target depends on the run.
bool set_named_targets(Fault& fault, const Scenario& scenario) {
  bool are_named = true;
  for_each_target(fault, [&](Target& target, std::string_view) {
    if (std::holds_alternative<std::vector<ProcessId>>(target)) return;
    if (auto named = named_processes(scenario, target)) target = std::move(*named);
    else are_named = false;
  });
  return are_named;
}

template <class F> constexpr bool cuts_links = requires(F f) { f.cut(1); };

/// Lets each `heal` end the cuts that are in force.
void apply_heals(std::vector<RecordedFault>& plan) {
  for (std::size_t heal = 0; heal < plan.size(); ++heal) {
    if (!plan[heal].began || !std::holds_alternative<HealFault>(plan[heal].fault.what)) continue;
    const Time at = *plan[heal].began;
    for (std::size_t line = 0; line < plan.size(); ++line) {
      RecordedFault& cut = plan[line];
      if (!cut.began || std::pair(*cut.began, line) > std::pair(at, heal) || (cut.ended && *cut.ended <= at)) continue;
      if (!std::visit([]<class F>(const F&) { return cuts_links<F>; }, cut.fault.what)) continue;
      cut.ended = at;
      cut.healed_by = heal;
    }
  }
}

}  // namespace

std::optional<std::vector<RecordedFault>> recorded_plan(std::span<const Recording> recordings, Time end) {
  const auto scenario = scenario_with_plan(recordings.front().head);
  if (!scenario) return {};
  const auto resolutions = first_resolutions(recordings);
  std::vector<RecordedFault> plan;
  for (const Fault& planned : scenario->faults) {
    const auto resolution = resolutions.find(plan.size());
    RecordedFault line{.fault = planned, .was_resolved = resolution != resolutions.end()};
    if (line.was_resolved && resolution->second.targets->hits) {
      if (!set_recorded_targets(line.fault, *resolution->second.targets)) return {};
      line.began = resolution->second.at;
    } else if (!line.was_resolved && planned.at <= end && set_named_targets(line.fault, *scenario)) {
      line.began = planned.at;
    }
    if (line.began && planned.lasts && *planned.lasts <= end - *line.began) line.ended = *line.began + *planned.lasts;
    plan.push_back(std::move(line));
  }
  apply_heals(plan);
  return plan;
}

}  // namespace faultline
