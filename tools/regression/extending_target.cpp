// extending_target.cpp: the regression test of a run that depends only on its scenario.
#include <algorithm>
#include <map>

#include "tools/regression/regression.hpp"
#include "tools/regression/regression_target.hpp"
#include "tools/regression/saved_findings.hpp"
#include "tools/run/crash_guard.hpp"
#include "tools/system/system_under_test.hpp"

namespace faultline::tools {
namespace {

class ExtendingTarget final : public RegressionTarget {
 public:
  ExtendingTarget(const Loaded& loaded, const RunResult& saved, std::optional<std::uint64_t> nearby,
                  const std::atomic<bool>* stop)
      : loaded_(loaded),
        saved_(saved),
        nearby_(nearby),
        stop_(stop) {}

  /// Doubles "until" up to the extension that the system asks for. A change of timing may only move the violation to
  /// other seeds, so these follow, unless a schedule fixes the order of events.
  RegressionPlan plan() const override {
    constexpr Duration year = std::chrono::hours(24 * 365);  // so that no product overflows
    const Duration length = loaded_.scenario.until.time_since_epoch();
    if (length > year) return {};
    const Duration wanted = system_of(loaded_.scenario).regression_length(length);
    RegressionPlan plan;
    for (Duration until = length; until < wanted;) {
      until = std::min(std::max<Duration>(2 * until, std::chrono::milliseconds(1)), wanted);
      plan.longer_ends.emplace_back(until);
    }
    if (has_schedule()) return plan;
    plan.required_variations = nearby_.value_or(std::min(most_seeds, enough_events / (saved_.counts.events + 1)));
    plan.vary = [longest = Time{wanted}](Scenario scenario, std::uint64_t number) {
      scenario.seed += number + 1;
      if (number % 4 != 0) scenario.until = longest;  // such a run may be truncated, and then lacks liveness checks
      return scenario;
    };
    return plan;
  }

  void execute(const NearbyRuns& runs) override {
    std::optional<Time> previous;
    for (std::uint64_t number = 0; number < runs.count; ++number) {
      const Scenario wanted = runs.make(number);
      NearbyRun run = run_like(wanted, previous);
      run.until = wanted.until;
      if (!runs.take(run)) return;
      previous = wanted.until;
    }
  }

  std::optional<RegressionDoubt> find_doubt(const RegressionEvidence& seen) const override {
    if (seen.why_longer_is_open.empty()) return std::nullopt;
    return RegressionDoubt{seen.why_longer_is_open};
  }

  std::string confirm_fix(const RegressionEvidence& seen) const override {
    return seen.why_no_longer.empty() ? "" : " up to " + seen.why_no_longer;
  }

 private:
  using Outcome = NearbyRun::Outcome;
  static constexpr std::uint64_t enough_events = 1'000'000;
  /// They find a bug that 3 % of the seeds show with a probability of 99 %.
  static constexpr std::uint64_t most_seeds = 200;

  bool has_schedule() const { return !loaded_.scenario.schedule.events.empty(); }

  /// Runs the file with the seed and "until" of `wanted`. `previous` is the end of the last run, if there was one.
  NearbyRun run_like(const Scenario& wanted, std::optional<Time> previous) {
    const std::string set = "until=" + json::to_text(wanted.until.time_since_epoch());
    if (!by_until_.contains(set)) by_until_.emplace(set, load_text(loaded_.text, loaded_.file, {set}));
    if (const auto* problems = std::get_if<std::vector<Problem>>(&by_until_.at(set))) {
      const std::string& why = problems->front().message;
      if (!previous) return {Outcome::Aborted, "the run cannot be extended with --set " + set + ": " + why};
      return {Outcome::TooLong,
              json::to_text(previous->time_since_epoch()) + "; a longer run cannot be loaded: " + why};
    }
    const bool is_longer = wanted.seed == saved_.seed;
    constexpr std::uint64_t few_events = 5'000;
    ScenarioRunOptions options;
    options.seed = wanted.seed;
    options.stop = stop_;
    options.most_events = std::max(is_longer ? enough_events : few_events, 3 * saved_.counts.events);
    RunResult run = run_guarded(std::get<Loaded>(by_until_.at(set)), options);
    const std::string seed = is_longer ? "" : " --seed " + std::to_string(wanted.seed);
    return check(run, is_longer, "; reproduce it with" + seed + " --set " + set);
  }

  NearbyRun check(RunResult& run, bool is_longer, const std::string& advice) const {
    const Scenario& s = loaded_.scenario;
    if (const Finding* f = find_violation(s, run)) {
      if (may_be_of_schedule(s, *f)) return {Outcome::Aborted, why_schedule_is_suspect(*f)};
      return {Outcome::Violated, name_with_module(*f) + " is violated", advice};
    }
    if (run.ended == EndReason::Interrupted) return {Outcome::Aborted, "the run was interrupted"};
    if (!is_longer) return {Outcome::Held};  // the saved faults need not let every seed make progress
    if (run.ended == EndReason::Limit)
      return {Outcome::TooLong, json::to_text(run.facts.end.time_since_epoch()) + "; a longer run has too many events"};
    if (run.failure_code.kind == FailureKind::WrongSchedule) return {Outcome::Inconclusive};
    if (!saved_.expected) {  // shrinking may have left the fixed protocol too little time
      judge_up_to_until(s, run);
      return {run.expected && !has_schedule() ? Outcome::Held : Outcome::Inconclusive};
    }
    for (const Finding& f : run.findings)
      if (is_named_as_violated(s.expect, f) && leaves_open(s.expect, f))
        return {Outcome::Inconclusive, name_with_module(f) + " is inconclusive in a longer run (" +
                                           std::string(name_of(f.reason)) + ")" + advice};
    return {Outcome::Held};
  }

  const Loaded& loaded_;
  const RunResult& saved_;
  const std::optional<std::uint64_t> nearby_;
  const std::atomic<bool>* const stop_;
  std::map<std::string, std::variant<Loaded, std::vector<Problem>>> by_until_;
};

}  // namespace

std::unique_ptr<RegressionTarget> make_extending_target(const Loaded& loaded, const RunResult& saved,
                                                        std::optional<std::uint64_t> nearby,
                                                        const std::atomic<bool>* stop) {
  return std::make_unique<ExtendingTarget>(loaded, saved, nearby, stop);
}

}  // namespace faultline::tools
