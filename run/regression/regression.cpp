#include "run/regression/regression.hpp"

#include <algorithm>
#include <utility>

#include "check/judge/mark_findings.hpp"
#include "check/judge/progress.hpp"
#include "check/judge/signature.hpp"
#include "run/console/usage.hpp"
#include "run/regression/saved_findings.hpp"
#include "sim/core/words.hpp"

namespace faultline {

bool is_named_as_violated(const Expect& saved, const Finding& f) {
  return std::ranges::any_of(saved.properties, [&](const auto& named) {
    return named.second == Verdict::Violated &&
           (named.first == f.check || named.first == f.module + "." + f.check || named.first == path_of_property(f));
  });
}

std::string judge_as_regression(const Expect& saved, RunResult& result) {
  const bool has_left_schedule = result.failure_code.kind == FailureKind::WrongSchedule;
  if (has_left_schedule) std::erase_if(result.findings, [](const Finding& f) { return f.check == "FAILURE"; });
  result.verdict = verdict(result.findings);
  result.surprises.clear();
  const auto add = [&](const std::string& surprise) {
    if (!std::ranges::contains(result.surprises, surprise)) result.surprises.push_back(surprise);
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

/// Why a run without a violation does not show that the bug is gone. Empty if it does.
static std::string why_not_shown_gone(const Scenario& s, const RunResult& result) {
  if (!expects_violation(s.expect))
    return "no run of this file has reproduced what `explore` found, so it cannot show that the bug is gone";
  if (s.schedule.events.empty()) return {};
  const auto happens = [](const ScheduledEvent& e) {
    return e.kind != ScheduledEvent::Kind::Lost && e.kind != ScheduledEvent::Kind::Start;
  };
  if (std::cmp_less(result.counts.events, std::ranges::count_if(s.schedule.events, happens)))
    return "the run ended before the last event of its schedule";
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
    if (f.check != name && f.module + "." + f.check != name && path_of_property(f) != name) continue;
    if (means_outermost && !f.module.empty()) continue;
    if (f.verdict == Verdict::Ok) has_held = true;
    else if (f.reason != Reason::NotExercised) return f.reason;
  }
  return has_held ? Reason::None : Reason::NotExercised;
}

bool has_saved_property_held(const Expect& saved, const std::vector<Finding>& findings) {
  return std::ranges::all_of(saved.properties, [&](const auto& named) {
    return named.second != Verdict::Violated || why_not_held(named.first, findings) == Reason::None;
  });
}

static std::string advice_for_open_regression(const Scenario& s, Reason reason) {
  if (!s.schedule.events.empty()) return "explore the scenario again";
  if (reason == Reason::TooShort) return R"(set a later "until" in the file)";
  if (reason == Reason::NotExercised)
    return R"(set a later "until" in the file, or change its "expect" if the fix rules this case out)";
  return "the full report of this file names the cause; remove that cause, or replace the file";
}

/// Has the run failed, or ended, for a cause that matters more than a property that is left open?
static bool has_worse_than_open_property(const RunResult& result) {
  const auto lacks_progress = [](const Finding& f) { return f.module.empty() && f.reason == Reason::NoProgress; };
  return exit_code(result) == not_expected || result.failure_code.kind == FailureKind::WrongSchedule ||
         result.ended == EndReason::Interrupted || std::ranges::any_of(result.findings, lacks_progress);
}

std::string fail_regression(RunResult& result, Verdict verdict, const std::string& why) {
  result.verdict = verdict;
  result.surprises = {why};
  result.expected = false;
  return (verdict == Verdict::Violated ? "not fixed: " : "inconclusive: ") + why;
}

std::string judge_up_to_until(const Scenario& s, RunResult& result) {
  std::string line = judge_as_regression(s.expect, result);
  if (!result.expected && has_worse_than_open_property(result)) return line;
  const auto inconclusive = [&](const std::string& why, const std::string& advice) {
    return fail_regression(result, Verdict::Inconclusive, why) + "; " + advice;
  };
  if (const std::string why = why_not_shown_gone(s, result); !why.empty())
    return inconclusive(why, "explore the scenario again");
  for (const auto& [name, expected] : s.expect.properties) {
    const Reason reason = expected == Verdict::Violated ? why_not_held(name, result.findings) : Reason::None;
    if (reason == Reason::None) continue;
    const std::string what = reason == Reason::NotExercised ? " was not exercised"
                                                            : " is inconclusive (" + std::string(name_of(reason)) + ")";
    return inconclusive(name + what + ", so the bug may still be there", advice_for_open_regression(s, reason));
  }
  return line;
}

}  // namespace faultline
