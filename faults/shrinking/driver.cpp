#include "faults/shrinking/driver.hpp"

#include <algorithm>
#include <stdexcept>

#include "check/expected.hpp"
#include "faults/campaign.hpp"
#include "faults/patterns/spared.hpp"
#include "faults/shrinking/simpler_triggers.hpp"
#include "faults/target.hpp"
#include "sim/scenario/deploy.hpp"
#include "sim/scenario/read.hpp"
#include "sim/scenario/write.hpp"

namespace faultline {
namespace {

/// The default minute allows either tens of thousands of runs, or about a hundred.
ShrinkEffort shrink_effort_for(const RunCost& cost) {
  using namespace std::chrono_literals;
  if (!cost.takes_seconds) return {.other_seeds = 20, .run_fraction = 1000, .idle_tenths = {10, 5, 2, 1}};
  return {.other_seeds = 2, .early_seeds = 1, .resolution = 10ms, .run_fraction = 20, .idle_tenths = {9, 5}};
}

bool is_valid_scenario_text(const std::string& text) {
  return std::holds_alternative<Scenario>(read_scenario(text, ""));
}

std::optional<ObservedFailure> with_failure_like(const Failure& wanted, const Scenario& scenario,
                                                 const RealTrial& trial) {
  for (std::size_t i = 0; i < trial.failures.size(); ++i)
    if (trial.failures[i].is_like(wanted))
      return ObservedFailure{scenario, trial.failures[i], trial, trial.times.at(i)};
  return {};
}

}  // namespace

ShrinkDriver::ShrinkDriver(const TargetDescription& target, const Scenario& scenario, const Failure& failure,
                           ShrinkOptions options)
    : target_(target),
      plan_(target.shrink_plan()),
      effort_(shrink_effort_for(target.cost)),
      options_(std::move(options)),
      best_{scenario, failure, {.host_files = options_.host_files}} {
  best_.scenario.expect = expect_violation(deploy(scenario), failure.module, failure.check);
}

Shrunk ShrinkDriver::run() {
  if (!confirm()) {
    if (is_stopped() || second_run_ == SecondRun::WithoutFailure) return result();
    throw std::invalid_argument("the scenario does not show " + name_of(best_.failure));
  }
  apply(plan_.first);
  until_unchanged([&] {
    until_unchanged([&] { apply(plan_.each_round); });
    apply(plan_.when_stuck, effort_.other_seeds);
  });
  is_finished_ = !is_over();
  for (const ShrinkPass& pass : plan_.last) pass(*this);
  if (target_.uses_host_processes && best() != original_.scenario) confirm();
  return result();
}

/// Also ends if an earlier scenario returns, because some changes undo each other.
void ShrinkDriver::until_unchanged(const std::function<void()>& round) {
  for (std::set<std::string> seen; seen.insert(to_json(best())).second && !is_over();) round();
}

void ShrinkDriver::apply(const ShrinkPasses& passes, std::uint64_t seeds_if_stuck) {
  seeds_if_stuck_ = seeds_if_stuck;
  for (const ShrinkPass& pass : passes)
    if (!is_over()) pass(*this);
  seeds_if_stuck_ = 0;
}

Shrunk ShrinkDriver::result() const {
  return {best(),   best_.failure, trials_,     original_.trial.events,
          events(), is_finished_,  second_run_, best_.trial.host_files};
}

bool ShrinkDriver::is_over() const {
  return is_stopped() || is_late() || (!ignores_limits_ && trials_ >= options_.most_trials);
}

bool ShrinkDriver::runs_in_process() const { return !target_.cost.takes_seconds && !ends_process(best_.failure); }

bool ShrinkDriver::confirm() {
  const bool is_first = trials_ == 0;
  const auto trial = execute(best(), true);
  if (!trial) return false;
  const auto run = with_failure_like(best_.failure, best(), *trial);
  if (target_.uses_host_processes && (!is_first || options_.digest)) {
    if (!run) second_run_ = SecondRun::WithoutFailure;
    else if (trial->digest != (is_first ? *options_.digest : best_.trial.digest))
      second_run_ = SecondRun::WithOtherDigest;
    else if (second_run_ == SecondRun::NotTried) second_run_ = SecondRun::Exactly;
  }
  if (run && is_first) {
    original_ = *run;
    keep(*run);
  }
  return run.has_value();
}

bool ShrinkDriver::attempt(const Change& change, std::uint64_t other_seeds, std::uint64_t most_events) {
  if (is_over()) return false;
  Scenario candidate = best();
  change(candidate);
  mend_triggers(candidate.faults);
  if (candidate == best() || !still_spares(options_.spared, best(), candidate)) return false;
  if (plan_.forbids != nullptr && plan_.forbids(*this, candidate)) return false;
  const std::string text = to_json(candidate);
  if (!is_valid_scenario_text(text) && is_valid_scenario_text(to_json(best()))) return false;
  const std::size_t hash = std::hash<std::string>{}(text);
  const std::uint64_t own_seed = candidate.seed;
  for (std::uint64_t i = 0; i <= other_seeds && !is_over(); ++i) {
    if (i > 0) candidate.seed = i < own_seed ? i : i + 1;
    if (rejected_.contains({hash, candidate.seed})) continue;
    auto run = run_candidate(candidate);
    if (run && run->trial.events <= most_events) {
      keep(std::move(*run));
      return true;
    }
    if (!run && !is_over()) rejected_.emplace(hash, candidate.seed);
  }
  ++rejections_in_a_row_;
  return false;
}

/// Returns the run if it is an acceptable result of shrinking.
std::optional<ObservedFailure> ShrinkDriver::run_candidate(const Scenario& candidate) {
  try {
    const auto trial = execute(candidate, false);
    if (!trial || trial->events > original_.trial.events) return {};
    auto run = with_failure_like(best_.failure, candidate, *trial);
    if (run && plan_.has_other_cause != nullptr && plan_.has_other_cause(*this, *run)) return {};
    return run;
  } catch (const std::invalid_argument&) {  // the candidate no longer fits the protocol
    return {};
  } catch (const std::bad_alloc&) {  // the best scenario is still worth saving
    return {};
  }
}

std::optional<RealTrial> ShrinkDriver::execute(const Scenario& scenario, bool may_be_late) {
  ++trials_;
  const TrialOptions wanted{.liveness = best_.failure.liveness || ends_process(best_.failure)};
  const auto goes_on = [&] {
    if (options_.waiting) options_.waiting();
    return !is_stopped() && (may_be_late || !is_late());
  };
  auto trial = runs_in_process() ? try_with_course(scenario, wanted) : try_isolated(target_, scenario, wanted, goes_on);
  if (trial) events_of_all_runs_ += trial->events;
  return trial;
}

void ShrinkDriver::keep(ObservedFailure run) {
  best_ = std::move(run);
  rejections_in_a_row_ = 0;
  if (options_.progress) options_.progress(best(), trials_);
}

std::optional<RealTrial> try_isolated(const TargetDescription& target, const Scenario& scenario,
                                      const TrialOptions& options, const std::function<bool()>& goes_on) {
  if (target.uses_host_processes) return try_real_programs(scenario, options, goes_on);
  const Trial trial = try_in_worker(scenario, options);  // a crashed worker reports no times, so any fault may matter
  return RealTrial{.failures = trial.failures,
                   .times = std::vector(trial.failures.size(), scenario.until),
                   .events = trial.counts.events,
                   .had_effect = std::vector(scenario.faults.size(), true),
                   .course = RealCourseWatch(scenario).course};
}

Shrunk shrink(const Scenario& scenario, const Failure& failure, const ShrinkOptions& options) {
  return ShrinkDriver(options.target != nullptr ? *options.target : describe_target(scenario), scenario, failure,
                      options)
      .run();
}

}  // namespace faultline
