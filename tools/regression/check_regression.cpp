#include "tools/regression/check_regression.hpp"

#include <chrono>
#include <nlohmann/json.hpp>

#include "sim/core/words.hpp"
#include "sim/fault/fault.hpp"
#include "tools/cli.hpp"
#include "tools/command_line/interrupt.hpp"
#include "tools/regression/regression.hpp"
#include "tools/regression/regression_target.hpp"
#include "tools/regression/saved_findings.hpp"
#include "tools/report/report.hpp"
#include "tools/run/run_arguments.hpp"
#include "tools/system/system_under_test.hpp"

namespace faultline::tools {
namespace {

std::shared_ptr<RegressionTarget> regression_target_for(const RunArguments& arguments, const Loaded& loaded,
                                                        const RunResult& result, const Console& console) {
  if (auto own = system_of(loaded.scenario).make_regression_target(arguments, loaded, result, console)) return own;
  return make_extending_target(loaded, result, arguments.nearby, &Interrupt::asked());
}

class RegressionDriver {
 public:
  RegressionDriver(const Scenario& saved, RunResult& result, RegressionTarget& target)
      : saved_(saved),
        result_(result),
        target_(target),
        plan_(target.plan()),
        seen_{.longest = saved.until} {}

  RegressionReport check() {
    const std::string verdict = decide();
    return target_.report(verdict, seen_);
  }

 private:
  using Outcome = NearbyRun::Outcome;
  /// The search gives up if fewer than one in this many variations is conclusive.
  static constexpr std::uint64_t attempts_per_variation = 5;

  /// Updates the result, and returns the verdict as text.
  std::string decide() {
    std::string text = judge_up_to_until(saved_, result_);
    if (const Finding* f = find_violation(saved_, result_); f && may_be_of_schedule(saved_, *f))
      return inconclusive(why_schedule_is_suspect(*f));
    const bool is_complete = result_.ended == EndReason::Until || result_.ended == EndReason::Quiescent;
    if (exit_code(result_) == not_expected || !is_complete) return text;
    if (result_.expected) seen_.conclusive_until = saved_.until;
    if (has_excused_violation(result_)) seen_.found = {.outcome = Outcome::Excused, .seed = result_.seed};
    try_longer_runs();
    if (!is_decided() && plan_.required_variations > 0) try_variations();
    return conclude().value_or(text);
  }

  static bool ends_test(const NearbyRun& run) {
    return run.outcome == Outcome::Violated || run.outcome == Outcome::Aborted;
  }
  bool is_decided() const { return seen_.found && ends_test(*seen_.found); }
  std::string inconclusive(const std::string& why) { return fail_regression(result_, Verdict::Inconclusive, why); }
  Scenario saved_run_until(Time until) const {
    Scenario scenario = saved_;
    scenario.seed = result_.seed;
    scenario.until = until;
    scenario.finish_from.reset();  // an early finish leaves some violations undecided
    return scenario;
  }
  void note(const NearbyRun& run) {
    if (ends_test(run) || (run.outcome == Outcome::Excused && !seen_.found)) seen_.found = run;
    if (run.outcome != Outcome::Inconclusive) seen_.longest = std::max(seen_.longest, run.until);
  }

  void try_longer_runs() {
    const std::vector<Time>& ends = plan_.longer_ends;
    const auto take = [&](const NearbyRun& run) {
      if (run.outcome == Outcome::TooLong) {
        seen_.why_no_longer = run.why;
        return false;
      }
      note(run);
      if (run.outcome == Outcome::Held && !seen_.conclusive_until) seen_.conclusive_until = run.until;
      seen_.has_fault_begun_longer = seen_.has_fault_begun_longer || !run.missed_all_faults;
      seen_.has_held_longer = seen_.has_held_longer || run.outcome == Outcome::Held;
      seen_.why_longer_is_open = run.why;
      target_.show_progress("longer runs: " + grouped(++seen_.longer_runs) + " of " + grouped(ends.size()));
      return !is_decided();
    };
    target_.execute({ends.size(), [&](std::uint64_t number) { return saved_run_until(ends[number]); }, take});
  }

  void try_variations() {
    const Scenario saved = saved_run_until(seen_.conclusive_until.value_or(saved_.until));
    const std::uint64_t required = plan_.required_variations;
    const auto began = std::chrono::steady_clock::now();
    const auto take = [&](const NearbyRun& run) {
      note(run);
      ++seen_.variations;
      if (run.outcome != Outcome::Held) seen_.why_variation_is_open = run.why;
      else if (run.missed_all_faults) seen_.why_variation_is_open = "no fault was triggered";
      else ++seen_.passed_variations;
      const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - began;
      target_.show_progress("nearby runs: " + progress_text(seen_.passed_variations, required, elapsed.count()));
      return !is_decided() && seen_.passed_variations < required;
    };
    const auto make = [&](std::uint64_t number) { return plan_.vary(saved, number); };
    target_.execute({required * attempts_per_variation, make, take});
  }

  /// Returns nothing if the verdict of the saved run stands.
  std::optional<std::string> conclude() {
    if (is_decided()) {
      const NearbyRun& run = *seen_.found;
      if (run.outcome == Outcome::Aborted) return inconclusive(run.why);
      const std::string where = seen_.variations == 0 ? "a longer run" : "nearby run " + grouped(seen_.variations);
      return fail_regression(result_, Verdict::Violated, run.why + " in " + where + run.advice);
    }
    if (const auto doubt = target_.find_doubt(seen_))
      return inconclusive(doubt->why) + (doubt->advice.empty() ? "" : "\n  " + doubt->advice);
    if (!seen_.conclusive_until) return std::nullopt;
    if (seen_.passed_variations < plan_.required_variations)
      return inconclusive("only " + grouped(seen_.passed_variations) + " of " +
                          counted(seen_.variations, "nearby run") +
                          " could have shown the bug; in the last of the others, " + seen_.why_variation_is_open);
    result_.verdict = verdict(result_.findings);
    result_.surprises.clear();
    result_.expected = true;
    return "fixed: nothing is violated" + target_.confirm_fix(seen_);
  }

  const Scenario& saved_;
  RunResult& result_;
  RegressionTarget& target_;
  const RegressionPlan plan_;
  RegressionEvidence seen_;
};

}  // namespace

RegressionReport check_regression(const RunArguments& arguments, const Loaded& loaded, RunResult& result,
                                  const Console& console) {
  const auto target = regression_target_for(arguments, loaded, result, console);
  return RegressionDriver(loaded.scenario, result, *target).check();
}

}  // namespace faultline::tools
