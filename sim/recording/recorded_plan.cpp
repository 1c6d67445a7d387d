#include "sim/recording/recorded_plan.hpp"

#include <algorithm>
#include <map>

#include "sim/fault/cut_of_nodes.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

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

bool batch_fits(const Batch& batch, const Scenario& scenario) {
  const auto exists = [&](ProcessId p) { return index(p) < scenario.processes.count; };
  for (const ResolvedTargets& recorded : batch.resolved_targets) {
    if (recorded.line >= scenario.faults.size()) return false;
    Fault fault = scenario.faults[recorded.line];
    if (recorded.hits && !set_recorded_targets(fault, recorded)) return false;
    for (const auto& target : recorded.targets)
      if (!std::ranges::all_of(target, exists)) return false;
  }
  return std::ranges::all_of(batch.envelopes, [&](const Envelope& e) { return exists(e.from) && exists(e.to); });
}

}  // namespace

bool fits_scenario(const Recording& recording, const Scenario& scenario) {
  return std::ranges::all_of(recording.entries, [&](const Entry& entry) {
    const auto* batch = std::get_if<Batch>(&entry);
    return !batch || batch_fits(*batch, scenario);
  });
}

std::optional<std::vector<RecordedFault>> recorded_plan(std::span<const Recording> recordings, Time end) {
  const auto scenario = scenario_with_plan(recordings.front().head);
  if (!scenario || !std::ranges::all_of(recordings, [&](const Recording& r) { return fits_scenario(r, *scenario); }))
    return {};
  const auto resolutions = first_resolutions(recordings);
  std::vector<RecordedFault> plan;
  for (const Fault& planned : scenario->faults) {
    const auto resolution = resolutions.find(plan.size());
    RecordedFault line{.fault = planned, .was_resolved = resolution != resolutions.end()};
    line.services = process_of_services(*scenario);
    if (has_trigger(planned)) {
      plan.push_back(std::move(line));  // only a replay knows its events
      continue;
    }
    if (line.was_resolved && resolution->second.targets->hits) {
      set_recorded_targets(line.fault, *resolution->second.targets);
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

CutsAndPauses::CutsAndPauses(std::span<const RecordedFault> plan, const RecordingHead& head)
    : plan_(plan),
      process_(ProcessId{head.rank}),
      processes_(head.ranks) {
  for (std::size_t line = 0; line < plan.size(); ++line)
    if (const auto began = plan[line].began; began && !plan[line].was_resolved) changes_.insert({*began, {line, true}});
}

void CutsAndPauses::begin_batch(const Batch& batch) {
  for (const ResolvedTargets& resolved : batch.resolved_targets)
    if (resolved.line < plan_.size() && plan_[resolved.line].began) changes_.insert({now_, {resolved.line, true}});
  now_ = batch.at;
}

bool CutsAndPauses::apply_next(Time until, bool is_up) {
  if (changes_.empty() || changes_.begin()->first > until) return false;
  const Change change = changes_.begin()->second;
  changes_.erase(changes_.begin());
  if (!change.begins) {
    cuts_.erase(change.line);
    pauses_.erase(change.line);
    return true;
  }
  begin(change.line, is_up);
  const RecordedFault& line = plan_[change.line];
  // A rank counts the length of a fault from the batch in which it begins.
  if (line.fault.lasts && *line.fault.lasts <= Time::max() - now_)
    changes_.insert({now_ + *line.fault.lasts, {change.line, false}});
  return true;
}

void CutsAndPauses::begin(std::size_t line, bool is_up) {
  const auto& what = plan_[line].fault.what;
  const auto is_hit = [&](const Target& target) {
    return resolved(target).empty() || std::ranges::contains(resolved(target), process_);
  };
  if (const auto* pause = std::get_if<PauseFault>(&what); pause && is_up && is_hit(pause->target)) pauses_.insert(line);
  if (const auto* resume = std::get_if<ResumeFault>(&what); resume && is_hit(resume->target)) pauses_.clear();
  if (std::holds_alternative<HealFault>(what)) cuts_.clear();
  std::visit(
      [&]<class F>(const F& fault) {
        if constexpr (cuts_links<F>) cuts_.emplace(line, cut_of_nodes(fault, processes_, plan_[line].services));
      },
      what);
}

bool CutsAndPauses::is_cut_from(ProcessId sender) const {
  return std::ranges::any_of(cuts_, [&](const auto& cut) {
    const auto& [line, links] = cut;
    const bool names_links = links.kind == CutLinks::Kind::OneWay || links.kind == CutLinks::Kind::BothWays;
    const bool is_spared = !names_links && (sender == plan_[line].services || process_ == plan_[line].services);
    return !is_spared && links.separates(sender, process_);
  });
}

}  // namespace faultline
