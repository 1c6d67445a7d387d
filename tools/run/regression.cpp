#include "tools/run/regression.hpp"

#include <algorithm>
#include <utility>

#include "check/mark_findings.hpp"
#include "check/progress.hpp"
#include "sim/core/words.hpp"
#include "tools/cli.hpp"
#include "tools/run/crash_guard.hpp"
#include "tools/run/machine_programs.hpp"

namespace faultline::tools {

bool expects_violation(const Expect& expect) {
  return expect.verdict == Verdict::Violated ||
         std::ranges::any_of(expect.properties, [](const auto& named) { return named.second == Verdict::Violated; });
}

static bool is_named_as_violated(const Expect& saved, const Finding& f) {
  return std::ranges::any_of(saved.properties, [&](const auto& named) {
    return named.second == Verdict::Violated && (named.first == f.check || named.first == f.module + "." + f.check);
  });
}

/// Has the run left it open whether a violation that the file names is still there?
static bool leaves_open(const Expect& saved, const Finding& f) {
  if (f.verdict != Verdict::Inconclusive || f.reason == Reason::NotExercised || f.reason == Reason::BrokenAssumption)
    return false;
  if (f.reason == Reason::NoProgress && f.module.empty()) return true;
  return is_named_as_violated(saved, f);
}

static std::string name_with_module(const Finding& f) {
  return f.module.empty() ? f.check : f.check + " of " + place_without_keys(f.module);
}

std::string judge_as_regression(const Expect& saved, RunResult& result) {
  const bool has_left_schedule = result.failure_code.kind == FailureKind::WrongSchedule;
  if (has_left_schedule) std::erase_if(result.findings, [](const Finding& f) { return f.check == "FAILURE"; });
  result.verdict = verdict(result.findings);
  result.surprises.clear();
  const auto add = [&](const std::string& surprise) {
    if (std::ranges::count(result.surprises, surprise) == 0) result.surprises.push_back(surprise);
  };
  for (const Finding& f : result.findings) {
    const std::string name = name_with_module(f);
    if (f.verdict == Verdict::Violated) add(name + " is violated");
    else if (!has_left_schedule && leaves_open(saved, f))
      add(name + " is inconclusive (" + std::string(name_of(f.reason)) + ")");
  }
  if (has_left_schedule && result.surprises.empty()) {  // the bug may be one event away from the schedule
    result.verdict = Verdict::Inconclusive;
    result.surprises.emplace_back("the events of the schedule are no longer possible");
    result.expected = false;
    return "inconclusive: " + result.surprises.front() + "; explore the scenario again";
  }
  if (result.ended == EndReason::Interrupted) add("the run was interrupted");
  if (result.verdict == Verdict::Ok && !result.surprises.empty()) result.verdict = Verdict::Inconclusive;
  for (const LimitFinding& limit : result.limits)
    if (!limit.holds) add(limit.sentence());
  result.expected = result.surprises.empty();
  if (!result.expected) return "not fixed: " + enumerate(result.surprises);
  return "fixed: nothing is violated";
}

bool is_saved_failure(const Scenario& s) {
  return expects_violation(s.expect) || s.about.starts_with("`faultline explore` has found this ") ||
         (!s.schedule.events.empty() && s.name.find(" violates ") != std::string::npos);
}

/// Why a run without a violation does not show that the bug is gone. Empty if it does.
static std::string why_not_shown_gone(const Scenario& s, const RunResult& result) {
  if (!expects_violation(s.expect))
    return "no run of this file has shown what `explore` has found, so it cannot show that the bug is gone";
  if (s.schedule.events.empty()) return {};
  const auto happens = [](const ScheduledEvent& e) {
    return e.kind != ScheduledEvent::Kind::Lost && e.kind != ScheduledEvent::Kind::Start;
  };
  if (std::cmp_less(result.counts.events, std::ranges::count_if(s.schedule.events, happens)))
    return "the run has ended before the last event of its schedule";
  for (const Finding& f : result.findings)
    if (f.verdict == Verdict::Inconclusive && f.reason == Reason::BrokenAssumption && is_named_as_violated(s.expect, f))
      return "the schedule breaks an assumption of " + f.check;
  return {};
}

/// Why the run says nothing about the property that a file calls `name`. Reason::None if it has held.
static Reason why_not_held(const std::string& name, const std::vector<Finding>& findings) {
  const bool means_outermost =
      std::ranges::any_of(findings, [&](const Finding& f) { return f.module.empty() && f.check == name; });
  // These two have a finding only if they do not hold.
  bool has_held = name == progress_property.check || name == check_of(MarkKind::Unreachable);
  for (const Finding& f : findings) {
    if (f.check != name && f.module + "." + f.check != name) continue;
    if (means_outermost && !f.module.empty()) continue;
    if (f.verdict == Verdict::Ok) has_held = true;
    else if (f.reason != Reason::NotExercised) return f.reason;
  }
  return has_held ? Reason::None : Reason::NotExercised;
}

static std::string advice_for_open_regression(const Scenario& s, Reason reason) {
  if (!s.schedule.events.empty()) return "explore the scenario again";
  if (reason == Reason::TooShort) return R"(give the file a longer "until")";
  if (reason == Reason::NotExercised)
    return R"(give the file a longer "until", or change its "expect" if the repair rules this case out)";
  return "the full report of this file names the cause; remove that cause, or replace the file";
}

/// Has the run failed, or ended, for a cause that matters more than a property that is left open?
static bool has_worse_than_open_property(const RunResult& result) {
  const auto lacks_progress = [](const Finding& f) { return f.module.empty() && f.reason == Reason::NoProgress; };
  return exit_code(result) == not_expected || result.failure_code.kind == FailureKind::WrongSchedule ||
         result.ended == EndReason::Interrupted || std::ranges::any_of(result.findings, lacks_progress);
}

static std::string judge_up_to_until(const Scenario& s, RunResult& result) {
  std::string line = judge_as_regression(s.expect, result);
  if (!result.expected && has_worse_than_open_property(result)) return line;
  const auto inconclusive = [&](const std::string& why, const std::string& advice) {
    result.verdict = Verdict::Inconclusive;
    result.surprises = {why};
    result.expected = false;
    return "inconclusive: " + why + "; " + advice;
  };
  if (const std::string why = why_not_shown_gone(s, result); !why.empty())
    return inconclusive(why, "explore the scenario again");
  for (const auto& [name, expected] : s.expect.properties) {
    const Reason reason = expected == Verdict::Violated ? why_not_held(name, result.findings) : Reason::None;
    if (reason == Reason::None) continue;
    const std::string what =
        reason == Reason::NotExercised ? " was not exercised" : " is open (" + std::string(name_of(reason)) + ")";
    return inconclusive(name + what + ", so the bug may still be there", advice_for_open_regression(s, reason));
  }
  return line;
}

/// Ten times the length of the run, and at least a minute. A costly run gets less, but at least twice its length.
static Duration later_until(const Scenario& s, const RunResult& result) {
  constexpr std::uint64_t most_events = 1'000'000;
  constexpr Duration year = std::chrono::hours(24 * 365);  // so that no product overflows
  const Duration length = s.until.time_since_epoch();
  if (length > year) return length;
  if (has_real_programs(s)) return 2 * length;
  const Duration wanted = std::max<Duration>(10 * length, std::chrono::minutes(1));
  const auto affordable = static_cast<std::int64_t>(most_events / (result.counts.events + 1));
  return wanted / length <= affordable ? wanted : std::max<std::int64_t>(affordable, 2) * length;
}

std::string judge_saved_failure(const Loaded& loaded, RunResult& result, const std::atomic<bool>* stop) {
  std::string line = judge_up_to_until(loaded.scenario, result);
  const bool is_complete = result.ended == EndReason::Until || result.ended == EndReason::Quiescent;
  if (exit_code(result) == not_expected || !is_complete) return line;

  const auto fail = [&](Verdict verdict, const std::string& why) {
    result.verdict = verdict;
    result.surprises = {why};
    result.expected = false;
    return (verdict == Verdict::Violated ? "not fixed: " : "inconclusive: ") + why;
  };
  const std::string set = "until=" + json::to_text(later_until(loaded.scenario, result));
  const auto read = load_text(loaded.text, loaded.file, {set});
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read))
    return fail(Verdict::Inconclusive, "the run cannot go on with --set " + set + ": " + problems->front().message);
  ScenarioRunOptions options;
  options.seed = result.seed;
  options.stop = stop;
  const RunResult longer = run_guarded(std::get<Loaded>(read), options);
  const bool has_left_schedule = longer.failure_code.kind == FailureKind::WrongSchedule;
  for (const Finding& f : longer.findings)
    if (f.verdict == Verdict::Violated && !(has_left_schedule && f.check == "FAILURE"))
      return fail(Verdict::Violated, name_with_module(f) + " is violated in a longer run; see it with --set " + set);
  if (longer.ended == EndReason::Interrupted) return fail(Verdict::Inconclusive, "the run was interrupted");
  for (const Finding& f : longer.findings)
    if (result.expected && !has_left_schedule && is_named_as_violated(loaded.scenario.expect, f) &&
        leaves_open(loaded.scenario.expect, f))
      return fail(Verdict::Inconclusive, name_with_module(f) + " is open in a longer run (" +
                                             std::string(name_of(f.reason)) + "); see it with --set " + set);
  return line;
}

}  // namespace faultline::tools
