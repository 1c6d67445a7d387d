// extending_target.cpp: the regression test of a run that depends only on its scenario.
#include <algorithm>

#include "tools/regression/regression.hpp"
#include "tools/regression/regression_target.hpp"
#include "tools/regression/saved_findings.hpp"
#include "tools/run/crash_guard.hpp"
#include "tools/system/system_under_test.hpp"

namespace faultline::tools {
namespace {

class ExtendingTarget final : public RegressionTarget {
 public:
  ExtendingTarget(const Loaded& loaded, const RunResult& saved, const std::atomic<bool>* stop)
      : loaded_(loaded),
        saved_(saved) {
    constexpr std::uint64_t enough_events = 1'000'000;
    options_.seed = saved.seed;
    options_.stop = stop;
    options_.most_events = std::max(enough_events, 3 * saved.counts.events);
  }

  /// Doubles "until" up to the extension that the system asks for.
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
    return plan;
  }

  void execute(const NearbyRuns& runs) override {
    std::optional<Time> previous;
    for (std::uint64_t number = 0; number < runs.count; ++number) {
      const Time until = runs.make(number).until;
      NearbyRun run = run_until(until, previous);
      run.until = until;
      if (!runs.take(run)) return;
      previous = until;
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

  /// `previous` is the end of the last longer run, if there was one.
  NearbyRun run_until(Time until, std::optional<Time> previous) const {
    const std::string set = "until=" + json::to_text(until.time_since_epoch());
    const auto read = load_text(loaded_.text, loaded_.file, {set});
    const auto* problems = std::get_if<std::vector<Problem>>(&read);
    if (problems == nullptr)
      return check(run_guarded(std::get<Loaded>(read), options_), "; reproduce it with --set " + set);
    const std::string& why = problems->front().message;
    if (!previous) return {Outcome::Aborted, "the run cannot be extended with --set " + set + ": " + why};
    return {Outcome::TooLong, json::to_text(previous->time_since_epoch()) + "; a longer run cannot be loaded: " + why};
  }

  NearbyRun check(const RunResult& run, const std::string& advice) const {
    const Scenario& s = loaded_.scenario;
    if (const Finding* f = find_violation(s, run)) {
      if (may_be_of_schedule(s, *f)) return {Outcome::Aborted, why_schedule_is_suspect(*f)};
      return {Outcome::Violated, name_with_module(*f) + " is violated", advice};
    }
    if (run.ended == EndReason::Interrupted) return {Outcome::Aborted, "the run was interrupted"};
    if (run.ended == EndReason::Limit)
      return {Outcome::TooLong, json::to_text(run.facts.end.time_since_epoch()) + "; a longer run has too many events"};
    // Only the saved run is checked for having exercised the property, so a longer run cannot make up for it.
    if (!saved_.expected || run.failure_code.kind == FailureKind::WrongSchedule) return {Outcome::Inconclusive};
    for (const Finding& f : run.findings)
      if (is_named_as_violated(s.expect, f) && leaves_open(s.expect, f))
        return {Outcome::Inconclusive, name_with_module(f) + " is inconclusive in a longer run (" +
                                           std::string(name_of(f.reason)) + ")" + advice};
    return {Outcome::Held};
  }

  const Loaded& loaded_;
  const RunResult& saved_;
  ScenarioRunOptions options_;
};

}  // namespace

std::unique_ptr<RegressionTarget> make_extending_target(const Loaded& loaded, const RunResult& saved,
                                                        const std::atomic<bool>* stop) {
  return std::make_unique<ExtendingTarget>(loaded, saved, stop);
}

}  // namespace faultline::tools
