#include "tools/run/regression.hpp"

#include <algorithm>

#include "sim/core/words.hpp"

namespace faultline::tools {

bool expects_violation(const Expect& expect) {
  return expect.verdict == Verdict::Violated ||
         std::ranges::any_of(expect.properties, [](const auto& named) { return named.second == Verdict::Violated; });
}

/// Has the run left it open whether a violation that the file names is still there?
static bool leaves_open(const Expect& saved, const Finding& f) {
  if (f.verdict != Verdict::Inconclusive || f.reason == Reason::NotExercised || f.reason == Reason::BrokenAssumption)
    return false;
  if (f.reason == Reason::NoProgress && f.module.empty()) return true;
  return std::ranges::any_of(saved.properties, [&](const auto& named) {
    return named.second == Verdict::Violated && (named.first == f.check || named.first == f.module + "." + f.check);
  });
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
    const std::string name = f.module.empty() ? f.check : f.check + " of " + place_without_keys(f.module);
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

}  // namespace faultline::tools
