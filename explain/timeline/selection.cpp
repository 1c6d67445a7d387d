#include "explain/timeline/selection.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "explain/timeline/sequence.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain {
namespace {

using Quota = std::pair<Topic, std::size_t>;

/// In the order of priority. Adjacent faults share a step to make room for these.
constexpr Quota needed_entries[] = {{Topic::Failure, 1},    {Topic::Anomaly, 1}, {Topic::Fault, 15},
                                    {Topic::Evidence, 4},   {Topic::Change, 2},  {Topic::Operation, 2},
                                    {Topic::Preemption, 2}, {Topic::Stall, 2},   {Topic::Step, 3},
                                    {Topic::Assumption, 2}, {Topic::Log, 2},     {Topic::Evidence, 2}};
/// These get only the room that is left.
constexpr Quota further_entries[] = {{Topic::Call, 4},       {Topic::Change, 13},    {Topic::Assumption, 3},
                                     {Topic::Leader, 4},     {Topic::Preemption, 4}, {Topic::Stall, 1},
                                     {Topic::Operation, 13}, {Topic::Step, 4},       {Topic::Recovery, 13},
                                     {Topic::Step, 13},      {Topic::Log, 13},       {Topic::Evidence, 13}};

/// Of identical steps, such as those of a periodic timer or failures of one call, only the last one stays.
void fold_repetitions(const Run& run, Timeline& timeline) {
  const auto can_fold = [&](const Entry& entry) {
    if (entry.topic != Topic::Fault || run.log.events[entry.event].kind != Kind::Fault)
      return entry.topic == Topic::Step;
    const auto& what = run.result.plan.at(run.log.events[entry.event].number).what;
    return std::holds_alternative<SyscallFault>(what) || std::holds_alternative<CallFault>(what);
  };
  std::map<std::string, std::vector<Time>> times;
  for (const Entry& entry : timeline)
    if (can_fold(entry)) times[entry.text].push_back(entry.at);
  std::map<std::string, std::size_t> seen;
  Timeline folded;
  for (Entry& entry : timeline) {
    const std::size_t count = can_fold(entry) ? times[entry.text].size() : 1;
    if (count > 2 && ++seen[entry.text] < count) continue;
    if (count > 2) entry.text += fmt::format(" ({} times since {})", count, time_text(times[entry.text].front()));
    folded.push_back(std::move(entry));
  }
  timeline = std::move(folded);
}

class EntrySelection {
 public:
  explicit EntrySelection(const Timeline& timeline) : timeline_(timeline) {}

  void add(const Quota& quota, bool may_join_faults) {
    std::vector<std::size_t> candidates;
    for (std::size_t i = timeline_.size(); i-- > 0;)
      if (timeline_[i].topic == quota.first && !chosen_.contains(i)) candidates.push_back(i);
    std::ranges::stable_sort(candidates, std::greater(), [&](std::size_t i) { return timeline_[i].weight; });
    candidates.resize(std::min(candidates.size(), quota.second));
    for (const std::size_t i : candidates) {
      chosen_.insert(i);
      if ((may_join_faults ? steps().size() : chosen_.size()) > most_timeline_steps) chosen_.erase(i);
    }
  }
  /// Joins only as many faults as necessary.
  std::vector<TimelineStep> steps() const {
    std::vector<TimelineStep> all;
    std::size_t excess = chosen_.size() - std::min(chosen_.size(), most_timeline_steps);
    for (const std::size_t i : chosen_) {
      const bool follows_fault = !all.empty() && all.back().back().topic == Topic::Fault;
      if (excess > 0 && follows_fault && timeline_[i].topic == Topic::Fault) --excess;
      else all.emplace_back();
      all.back().push_back(timeline_[i]);
    }
    return all;
  }

 private:
  const Timeline& timeline_;
  std::set<std::size_t> chosen_;
};

}  // namespace

std::vector<TimelineStep> select_steps(const Run& run, Timeline timeline) {
  if (!run.focus) return {};
  if (const auto sequence = build_sequence(run, timeline)) {
    std::vector<TimelineStep> steps;
    for (const SequenceRow& row : sequence->rows) steps.push_back({entry_of_row(run, row)});
    return steps;
  }
  std::erase_if(timeline,
                [last = last_relevant_event(*run.focus, timeline)](const Entry& e) { return e.event > last; });
  fold_repetitions(run, timeline);
  EntrySelection selection(timeline);
  for (const Quota& quota : needed_entries) selection.add(quota, true);
  for (const Quota& quota : further_entries) selection.add(quota, false);
  std::vector<TimelineStep> steps = selection.steps();
  // Without the entry for its end, a fault states its length.
  const auto has_end = [](const TimelineStep& step) { return step.front().topic == Topic::Recovery; };
  const bool has_ends =
      std::ranges::count_if(steps, has_end) == std::ranges::count(timeline, Topic::Recovery, &Entry::topic);
  for (TimelineStep& step : steps)
    for (Entry& entry : step) {
      if (entry.topic == Topic::Fault && !has_ends) entry.text += entry.context;
      if (entry.topic == Topic::Anomaly) entry.text += "; this result is impossible";
    }
  return steps;
}

}  // namespace faultline::explain
