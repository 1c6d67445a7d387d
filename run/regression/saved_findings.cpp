#include "run/regression/saved_findings.hpp"

#include <algorithm>

#include "check/assumptions.hpp"
#include "check/judge/judge.hpp"
#include "check/judge/module_place.hpp"
#include "run/regression/regression.hpp"
#include "sim/core/words.hpp"

namespace faultline {

bool leaves_open(const Expect& saved, const Finding& f) {
  if (f.verdict != Verdict::Inconclusive || f.reason == Reason::NotExercised || f.reason == Reason::BrokenAssumption)
    return false;
  if (f.reason == Reason::NoProgress && f.module.empty()) return true;
  return is_named_as_violated(saved, f);
}

std::string name_with_module(const Finding& f) {
  return f.module.empty() ? f.check : f.check + " of " + place_without_keys(f.module);
}

bool may_be_of_schedule(const Scenario& s, const Finding& f) {
  return !s.schedule.events.empty() && !s.expect.properties.empty() && !f.module.empty() &&
         !is_named_as_violated(s.expect, f);
}

const Finding* find_violation(const Scenario& s, const RunResult& run) {
  const bool has_left_schedule = run.failure_code.kind == FailureKind::WrongSchedule;
  const Finding* found = nullptr;
  for (const Finding& f : run.findings) {
    if (f.verdict != Verdict::Violated || (has_left_schedule && f.check == "FAILURE")) continue;
    if (!may_be_of_schedule(s, f)) return &f;
    if (found == nullptr) found = &f;
  }
  return found;
}

std::string why_schedule_is_suspect(const Finding& f) {
  return name_with_module(f) + " is violated, perhaps because the schedule no longer fits; explore the scenario again";
}

bool has_excused_violation(const RunResult& result) {
  return std::ranges::contains(result.findings, Reason::Gap, &Finding::reason);
}

bool lacks_needed_synchrony(const Loaded& loaded, const RunResult& result) {
  return has(needs_of(loaded.deployment.main()->root()), Needs::Synchrony) &&
         !has(held(result.facts), Needs::Synchrony);
}

}  // namespace faultline
