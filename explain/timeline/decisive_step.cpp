#include "explain/timeline/decisive_step.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "explain/timeline/explainer.hpp"
#include "explain/timeline/logged_run.hpp"
#include "explain/timeline/selection.hpp"
#include "explain/timeline/stack_text.hpp"
#include "faults/plan/continuation.hpp"
#include "faults/shrinking/driver.hpp"
#include "faults/target.hpp"
#include "run/trace/text.hpp"
#include "sim/fault/lasting.hpp"
#include "sim/process/handler_call.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline::explain {
namespace {

constexpr Duration instant{1};

Scenario branch_of(const Run& run, Time from, std::uint64_t seed) {
  Scenario branch = run.scenario;
  branch.seed = run.result.seed;
  branch.about.clear();
  branch.expect = {};
  branch.faults.clear();
  for (std::size_t line = 0; line < run.result.plan.size(); ++line) {
    const FaultReport& report = run.result.faults.at(line);
    if (!report.began_at || *report.began_at >= from) continue;
    Fault& fault = branch.faults.emplace_back(run.result.plan[line]);
    const bool can_end = lasts_until_heal(fault) || std::holds_alternative<PauseFault>(fault.what);
    if (can_end && report.ended_at.value_or(Time::max()) > from) fault.lasts = from - *report.began_at;
  }
  remove_orphans(branch.faults);
  constexpr std::uint64_t first_seed = 7'000;  // far from those that the shrinker has tried
  set_last_reseed(branch, from, first_seed + seed);
  return branch;
}

class Bisection {
 public:
  Bisection(const Run& run, Duration budget, const std::function<bool()>& goes_on)
      : run_(run),
        goes_on_([&goes_on, deadline = std::chrono::steady_clock::now() + budget] {
          return goes_on() && std::chrono::steady_clock::now() < deadline;
        }) {
    if (target_.can_branch) runner_.emplace(options_, default_snapshot_memory);
  }

  DecisiveStep find() {
    Timeline timeline = build_timeline(run_);
    const std::vector<TimelineStep> shown = select_steps(run_, timeline);
    Timeline main;
    for (const TimelineStep& step : shown) std::ranges::copy(step, std::back_inserter(main));
    Timeline all = explainer_.list_steps(run_);
    // A violation may name an early event, and still depend on a later fault.
    const Time last = std::max(run_.log.events[run_.focus->event].at, main.empty() ? Time{} : main.back().at);
    for (Entry& entry : timeline)
      if (entry.topic == Topic::Fault && entry.at > last) main.push_back(std::move(entry));
    const Time end = run_.log.events.back().at;
    std::set<Time> coarse{Time{}, end + instant};
    for (const Entry& entry : main) coarse.insert(entry.at + instant);
    std::set<Time> fine(std::next(coarse.begin()), coarse.end());
    for (const Entry& entry : main) coarse.insert(entry.at);
    for (const Entry& step : all) fine.insert(step.at + instant);
    found_.is_complete = narrow(coarse) && narrow(fine);
    if (found_.doomed > Time{}) choose_step(shown, main, all);
    for (const std::optional<Time>& from : {found_.safe, found_.doomed})
      while (from && found_.counts[*from].runs < runs_ && try_branch(*from)) {}
    compare_with_passing(all);
    std::erase_if(found_.counts, [](const auto& count) { return count.second.runs == 0; });
    for (auto& [from, count] : found_.counts) count.follows_step = fine.contains(from);
    return std::move(found_);
  }

 private:
  /// Returns false if the budget is used up.
  bool try_branch(Time from) {
    if (!goes_on_()) return false;
    DecisiveStep::Count& count = found_.counts[from];
    const Scenario branch = branch_of(run_, from, count.runs);
    const auto trial =
        runner_ ? runner_->run(branch, {from}, goes_on_) : try_isolated(target_, branch, options_, goes_on_);
    if (!trial) return false;
    ++count.runs;
    const auto is_it = [&check = run_.focus->check](const Failure& failure) {
      return failure.check == check || (check == "FAILURE" && ends_process(failure));
    };
    if (std::ranges::any_of(trial->failures, is_it) || std::ranges::any_of(trial->suspected, is_it)) ++count.failures;
    else if (trial->failures.empty() && !trial->open && !count.passing) count.passing = branch;
    return true;
  }

  /// Moves `safe` and `doomed` together until none of the times is between them. Seven eighths count as most.
  bool narrow(const std::set<Time>& times) {
    for (;;) {
      const auto first = found_.safe ? times.upper_bound(*found_.safe) : times.begin();
      const auto last = times.lower_bound(found_.doomed.value_or(Time::max()));
      if (first == last) return true;
      const Time from = *std::next(first, std::distance(first, last) / 2);
      const DecisiveStep::Count& count = found_.counts[from];
      while (8 * count.failures < 7 * runs_ && 8 * (count.runs - count.failures) <= runs_)
        if (!try_branch(from)) return false;
      (8 * count.failures >= 7 * runs_ ? found_.doomed : found_.safe) = from;
    }
  }

  /// Of simultaneous entries, a fault or stall comes first, because the others follow from it.
  void choose_step(const std::vector<TimelineStep>& shown, Timeline candidates, const Timeline& all) {
    std::erase_if(candidates, [](const Entry& entry) { return entry.topic == Topic::Assumption; });
    for (Entry& entry : candidates) entry.context.clear();
    std::ranges::copy(all, std::back_inserter(candidates));
    const auto rank = [&](const Entry& e) {
      const bool is_injected = (e.topic == Topic::Fault && !is_only_armed(e)) || e.stack != nullptr;
      return std::tuple(e.at < found_.doomed, e.at, is_injected, e.topic == Topic::Evidence,
                        run_.log.events[e.event].kind == Kind::Drop, e.weight,
                        e.process == run_.log.events[run_.focus->event].process);
    };
    const auto best = std::ranges::max_element(candidates, {}, rank);
    if (best == candidates.end() || best->at >= found_.doomed) return;
    Timeline chosen{*best};
    if (best->text.empty()) explainer_.word_steps(run_, chosen);
    found_.step = chosen.front();
    for (std::size_t i = 0; i < shown.size(); ++i)
      for (const Entry& entry : shown[i])
        if (entry.event == best->event && entry.at == best->at && found_.number == 0) found_.number = i + 1;
  }
  /// A fault of links does nothing by itself, and ends with the branch.
  bool is_only_armed(const Entry& entry) const {
    const RunLog::Event& e = run_.log.events[entry.event];
    return e.kind == Kind::Fault && lasts_until_heal(run_.result.plan.at(e.number));
  }

  void compare_with_passing(const Timeline& failing) {
    constexpr std::size_t most = 2;
    if (!found_.passing() || !found_.doomed || !goes_on_()) return;
    std::set<std::string> known;
    for (const Entry& step : failing)
      if (step.at >= found_.safe) known.insert(step.kind);
    const LoggedRun passing(*found_.passing(), goes_on_);
    const Run run = passing.explained();
    for (Entry& step : explainer_.list_steps(run))
      if (step.at >= found_.safe && step.weight > 0 && found_.differences.size() < most &&
          known.insert(step.kind).second)
        found_.differences.push_back(std::move(step));
    explainer_.word_steps(run, found_.differences);
  }

  const Run& run_;
  const std::function<bool()> goes_on_;
  const Explainer& explainer_ = explainer_of(system_of(run_.scenario));
  const TargetDescription& target_ = describe_target(run_.scenario, !run_.result.facts.programs.empty());
  const TrialOptions options_{.liveness = run_.focus->is_liveness};
  const std::uint32_t runs_ = target_.cost.takes_seconds ? 4 : 8;  // from one time
  std::optional<snapshots::TrialRunner> runner_;
  DecisiveStep found_;
};

std::string sentence_of_step(const Entry& step) {
  return fmt::format("{}: {}{}", time_text(step.at), step.text, step.context);
}

std::string sentence_of_result(const DecisiveStep& found) {
  if (found.doomed == Time{})
    return "no step is decisive: the run also fails without faults, and with other randomness";
  if (!found.is_complete && (!found.step || !found.safe))
    return "the decisive step was not found in time; `faultline explain` with a longer --for searches for it";
  if (!found.step) return "no step is decisive: the run fails only as long as its faults last";
  const std::string step =
      (found.number > 0 ? fmt::format("step {}, ", found.number) : "a step ") + "at " + sentence_of_step(*found.step);
  if (found.is_sharp()) return "decisive: " + step;
  if (found.is_complete) return "no step is decisive, but the last chance to pass ends with " + step;
  return fmt::format("the time ran out; the decisive step is between {} and {}", time_text(*found.safe), step);
}

}  // namespace

std::optional<DecisiveStep> find_decisive_step(const Run& run, Duration budget, const std::function<bool()>& goes_on) {
  if (!run.focus || !run.scenario.schedule.empty() || handler_watch) return {};
  return Bisection(run, budget, goes_on).find();
}

std::vector<std::string> sentences_of(const DecisiveStep& found) {
  constexpr std::ptrdiff_t counts_on_each_side = 2;
  std::vector<std::string> sentences{sentence_of_result(found)}, counts;
  if (found.is_complete && found.step && found.step->stack && found.number == 0)
    sentences.push_back(fmt::format("{}", fmt::join(brief_stack(*found.step->stack), ", ")));
  const std::ptrdiff_t middle =
      std::distance(found.counts.begin(), found.counts.lower_bound(found.doomed.value_or(Time::max())));
  for (std::ptrdiff_t i = -1; const auto& [from, count] : found.counts) {
    ++i;
    if (i < middle - counts_on_each_side || i >= middle + counts_on_each_side) continue;
    counts.push_back(fmt::format("{} of {} {} {}", count.failures, count.runs, count.follows_step ? "after" : "before",
                                 time_text(count.follows_step ? from - instant : from)));
  }
  if (!counts.empty())
    sentences.push_back(
        fmt::format("runs that fail although the faults end and the randomness changes: {}", fmt::join(counts, ", ")));
  for (const Entry& step : found.differences)
    sentences.push_back((&step == found.differences.data() ? "instead, a passing run has at " : "and at ") +
                        sentence_of_step(step));
  return sentences;
}

std::string text_of(const DecisiveStep& found) { return fmt::format("{}", fmt::join(sentences_of(found), "\n   ")); }

}  // namespace faultline::explain
