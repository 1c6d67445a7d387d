#include "faults/shrinking/driver.hpp"

#include <algorithm>
#include <stdexcept>

#include "check/judge/expected.hpp"
#include "faults/plan/continuation.hpp"
#include "faults/plan/spared.hpp"
#include "faults/shrinking/passes.hpp"
#include "faults/shrinking/simpler_triggers.hpp"
#include "faults/target.hpp"
#include "sim/engine/divergence.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline {
namespace {

/// The default minute allows either tens of thousands of runs, or about a hundred.
ShrinkEffort shrink_effort_for(const RunCost& cost) {
  using namespace std::chrono_literals;
  if (!cost.takes_seconds) return {.other_seeds = 20, .run_fraction = 1000, .idle_tenths = {10, 5, 2, 1}};
  return {.other_seeds = 2, .early_seeds = 1, .resolution = 10ms, .run_fraction = 20, .idle_tenths = {9, 5}};
}

/// Returns nothing if `stop` may have cut the run short.
std::optional<RealTrial> try_until_stopped(const Scenario& scenario, TrialOptions options,
                                           const std::atomic<bool>* stop) {
  options.stop = stop;
  RealTrial trial = try_with_course(scenario, std::move(options));
  if (stop != nullptr && *stop) return {};
  return trial;
}

}  // namespace

std::optional<ObservedFailure> find_observed_failure(const Scenario& scenario, const RealTrial& trial,
                                                     const std::function<bool(const Failure&)>& is_wanted) {
  for (std::size_t i = 0; i < trial.failures.size(); ++i)
    if (is_wanted(trial.failures[i])) return ObservedFailure{scenario, trial.failures[i], trial, trial.times.at(i)};
  return {};
}

bool is_valid_scenario_text(const std::string& text) {
  return std::holds_alternative<Scenario>(read_scenario(text, ""));
}

ShrinkDriver::ShrinkDriver(const TargetDescription& target, const Scenario& scenario, const Failure& failure,
                           ShrinkOptions options)
    : target_(target),
      plan_(failure.is_inconclusive ? shrinking::inconclusive_plan() : target.shrink_plan()),
      effort_(shrink_effort_for(target.cost)),
      options_(std::move(options)),
      best_{scenario, failure, {.host_files = options_.host_files}} {
  best_.scenario.expect = failure.is_inconclusive ? Expect{Verdict::Inconclusive, {}}
                                                  : expect_violation(deploy(scenario), failure.module, failure.check);
  if (target.can_branch && options_.snapshot_memory > 0)
    runner_ = std::make_shared<snapshots::TrialRunner>(trial_options(), options_.snapshot_memory);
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
  is_finished_ = !has_reached_limit() && !has_given_up_;
  for (const ShrinkPass& pass : plan_.last) pass(*this);
  if (target_.uses_host_processes && best() != original_.scenario) confirm_result();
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
  SnapshotUsage usage = runner_ ? runner_->usage() : SnapshotUsage{};
  usage.mismatches += mismatches_;
  return {best(),      best_.failure,          trials_, original_.trial.events, events(), is_finished_,
          second_run_, best_.trial.host_files, usage};
}

bool ShrinkDriver::has_reached_limit() const {
  return is_stopped() || is_late() || (!ignores_limits_ && trials_ >= options_.most_trials);
}

bool ShrinkDriver::is_over() const { return has_reached_limit() || (!ignores_limits_ && rejection_budget_ == 0U); }

std::uint64_t ShrinkDriver::cost_of_run() const {
  constexpr std::uint64_t startup = 500;  // starting a small program takes as long as so many events
  return startup + events() + best_.trial.work;
}

std::optional<ObservedFailure> ShrinkDriver::find_failure(const Scenario& scenario, const RealTrial& trial) const {
  const auto is_acceptable = [&](const Failure& failure) { return failure.has_signature_of(best_.failure); };
  if (auto run = find_observed_failure(scenario, trial, is_acceptable)) return run;
  for (const Failure& failure : trial.suspected)
    if (accepts_suspected_ && is_acceptable(failure))
      return ObservedFailure{scenario, failure, trial, trial.course.final_phase};
  return {};
}

bool ShrinkDriver::runs_in_process() const { return !target_.cost.takes_seconds && !ends_process(best_.failure); }

bool ShrinkDriver::confirm() {
  const bool is_first = trials_ == 0;
  const std::optional<std::uint64_t> expected = is_first ? options_.digest : best_.trial.digest;
  const auto repeats = [&](const RealTrial& t) { return t.digest == expected && find_failure(best(), t); };
  auto trial = execute(best(), is_first && expected ? Start::Snapshot : Start::Boot, true);
  if (trial && expected && !repeats(*trial) && runner_ && runner_->usage().peak_bytes > 0) {
    // If two runs from the start agree, the programs are deterministic and the branch was wrong.
    const std::uint64_t from_start = is_first ? *expected : trial->digest;
    trial = execute(best(), Start::Boot, true);
    if (trial && trial->digest == from_start && repeats(*trial) == is_first) {
      ++mismatches_;
      if (!is_first) {
        is_finished_ = false;
        keep(find_failure(best(), *trial).value_or(original_));
        return true;
      }
    }
  }
  if (!trial) return false;
  const auto run = find_failure(best(), *trial);
  if (target_.uses_host_processes && expected) {
    if (!run) second_run_ = SecondRun::WithoutFailure;
    else if (trial->digest != expected) second_run_ = SecondRun::WithOtherDigest;
    else if (second_run_ == SecondRun::NotTried) second_run_ = SecondRun::Exactly;
  }
  if (run && is_first) {
    original_ = *run;
    keep(*run);
  }
  return run.has_value();
}

void ShrinkDriver::confirm_result() {
  if (!options_.replay || options_.replay(best(), best_.failure) != best_.trial.digest) confirm();
  else if (second_run_ == SecondRun::NotTried) second_run_ = SecondRun::Exactly;
}

/// A reseed keeps the prefix that the candidate shares with the best run, or at least the boot. Its seed differs
/// between candidates, because the same few seeds would always draw the same disk loss.
Scenario ShrinkDriver::with_other_seed(Scenario candidate, std::uint64_t number) const {
  Time at = target_.can_branch ? divergence_time(best(), candidate) : Time{};
  at = std::chrono::floor<std::chrono::milliseconds>(at > Time{} ? at : course().clients_begin);
  if (at > Time{}) number = 1 + rejected_.size();
  const std::uint64_t own = candidate.reseeds.empty() ? candidate.seed : candidate.reseeds.back().seed;
  const std::uint64_t seed = number < own ? number : number + 1;
  if (at > Time{}) {
    set_last_reseed(candidate, at, seed);
  } else {
    candidate.reseeds.clear();
    candidate.seed = seed;
  }
  return candidate;
}

/// Later candidates change the requests, the faults, or the same part as this one.
std::set<Time> ShrinkDriver::branch_points(const Scenario& candidate) const {
  std::set<Time> points{course().clients_begin, divergence_time(best(), candidate)};
  if (!candidate.faults.empty()) points.insert(std::ranges::min_element(candidate.faults, {}, &Fault::at)->at);
  if (!candidate.reseeds.empty()) points.insert(candidate.reseeds.front().at);
  return points;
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
  for (std::uint64_t i = 0; i <= other_seeds && !is_over(); ++i) {
    if (rejected_.contains({hash, i})) continue;
    auto run = i == 0 ? run_candidate(candidate) : run_candidate(with_other_seed(candidate, i));
    if (run && run->trial.events <= most_events) {
      keep(std::move(*run));
      return true;
    }
    if (!run && !is_over()) rejected_.emplace(hash, i);
    if (rejection_budget_) *rejection_budget_ -= std::min(*rejection_budget_, cost_of_run());
  }
  ++rejections_in_a_row_;
  return false;
}

bool ShrinkDriver::passes(const Scenario& control) {
  const std::optional<RealTrial> trial = execute(control, Start::Snapshot, true);
  return trial && trial->failures.empty() && trial->suspected.empty();
}

/// Returns the run if it is an acceptable result of shrinking.
std::optional<ObservedFailure> ShrinkDriver::run_candidate(const Scenario& candidate) {
  try {
    const auto trial = execute(candidate, Start::Snapshot, false);
    const bool may_grow = plan_.may_grow != nullptr && plan_.may_grow(original_.scenario);
    if (!trial || (trial->events > original_.trial.events && !may_grow)) return {};
    auto run = find_failure(candidate, *trial);
    if (run && plan_.has_other_cause != nullptr && plan_.has_other_cause(*this, *run)) return {};
    return run;
  } catch (const std::invalid_argument&) {  // the candidate no longer fits the protocol
    return {};
  } catch (const std::bad_alloc&) {  // the best scenario is still worth saving
    return {};
  }
}

TrialOptions ShrinkDriver::trial_options() const {
  const Failure& failure = best_.failure;
  return {.liveness = failure.liveness || failure.is_inconclusive || ends_process(failure),
          .counts_inconclusive = failure.is_inconclusive};
}

std::optional<RealTrial> ShrinkDriver::execute(const Scenario& scenario, Start start, bool may_be_late) {
  ++trials_;
  const auto goes_on = [&] {
    if (options_.waiting) options_.waiting();
    return !is_stopped() && (may_be_late || !is_late());
  };
  std::optional<RealTrial> trial;
  if (runs_in_process()) trial = try_until_stopped(scenario, trial_options(), options_.stop);
  else if (runner_ && start == Start::Snapshot && mismatches_ == 0)
    trial = runner_->run(scenario, branch_points(scenario), goes_on);
  else trial = try_isolated(target_, scenario, trial_options(), goes_on);
  if (trial) events_of_all_runs_ += trial->events;
  return trial;
}

void ShrinkDriver::keep(ObservedFailure run) {
  best_ = std::move(run);
  rejections_in_a_row_ = 0;
  rejection_budget_ = rejection_limit_;
  if (options_.progress) options_.progress(best(), trials_);
}

std::optional<RealTrial> try_isolated(const TargetDescription& target, const Scenario& scenario,
                                      const TrialOptions& options, const std::function<bool()>& goes_on) {
  if (target.uses_host_processes) return try_real_programs(scenario, options, goes_on);
  const auto trial = try_in_worker(scenario, options, goes_on);
  if (!trial) return {};
  return RealTrial{.failures = trial->failures,
                   // A crashed worker reports no times, so any fault may matter.
                   .times = std::vector(trial->failures.size(), scenario.until),
                   .events = trial->counts.events,
                   .had_effect = std::vector(scenario.faults.size(), true),
                   .course = RealCourseWatch(scenario).course};
}

Shrunk shrink(const Scenario& scenario, const Failure& failure, const ShrinkOptions& options) {
  return ShrinkDriver(options.target != nullptr ? *options.target : describe_target(scenario), scenario, failure,
                      options)
      .run();
}

}  // namespace faultline
