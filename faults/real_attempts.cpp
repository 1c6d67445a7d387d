#include "faults/real_attempts.hpp"

#include <algorithm>

#include "check/checks_of_clients.hpp"
#include "check/expected.hpp"
#include "check/history/run_rules.hpp"
#include "check/history/workloads/workloads.hpp"
#include "faults/patterns/spared.hpp"
#include "faults/shrinking/simpler_triggers.hpp"
#include "sim/scenario/deploy.hpp"
#include "sim/scenario/read.hpp"
#include "sim/scenario/write.hpp"

namespace faultline {
namespace {

bool can_be_read_again(const Scenario& s) { return std::holds_alternative<Scenario>(read_scenario(to_json(s), "")); }

/// The time that the system has had for its recovery when the final commands start.
Duration calm_before_finale(const Scenario& s, const RealCourse& course) {
  const Time finale = finale_of(s);
  return finale - std::min(finale, course.calm_before(s.until));
}

Duration rest_of_run(const Scenario& s, const RealCourse& course) {
  return s.until - (course.requests.empty() ? Time{} : course.requests.back().written.at);
}

/// Models such as "set-full" ask only that the replicas agree in the end. They have judges of their own, which
/// judge_workload() finds even for an empty history. The others must be linearizable or isolated.
bool allows_stale_reads(const history::Model& model) { return history::judge_workload({}, model).has_value(); }

/// A final command may come too early. So may a final read, if the model allows stale reads before it.
bool may_fail_by_being_slow(const Scenario& s, const Failure& failure) {
  if (failure.check != check_of_client_history)
    return std::ranges::any_of(s.machines, [](const MachineGroup& group) { return !group.final_commands.empty(); });
  const auto model = history::file_model(history::rules_of_run(s).model);
  return model && allows_stale_reads(*model);
}

}  // namespace

RealAttempts::RealAttempts(const Scenario& scenario, const Failure& failure, const RealShrinkOptions& options)
    : options_(options),
      best_{.scenario = scenario, .failure = failure, .host_files = options.host_files},
      trial_{.digest = options.digest} {
  best_.scenario.expect = expect_violation(deploy(scenario), failure.module, failure.check);
}

bool RealAttempts::is_over() const {
  return is_stopped() || is_late() || (!is_ending_ && best_.trials >= options_.limits.most_trials);
}

std::optional<RealTrial> RealAttempts::run_once(const Scenario& scenario, bool may_be_late) {
  ++best_.trials;
  return try_real_programs(scenario, {.liveness = best_.failure.liveness}, [&] {
    if (options_.waiting) options_.waiting();
    return !is_stopped() && (may_be_late || !is_late());
  });
}

std::optional<std::size_t> RealAttempts::find_failure(const RealTrial& trial) const {
  const auto same = std::ranges::find_if(trial.failures, [&](const Failure& f) { return f.is_like(best_.failure); });
  if (same == trial.failures.end()) return {};
  return static_cast<std::size_t>(same - trial.failures.begin());
}

/// A command also fails if a fault never ends, or if the system has no time to recover. That has the same code, but it
/// is another failure.
bool RealAttempts::has_other_cause(const Scenario& scenario, const RealTrial& trial, Time failed_at) const {
  if (scenario.machines.empty()) return false;
  for (const Failure& failure : trial.failures)
    if (std::ranges::count(trial_.failures, failure.check, &Failure::check) == 0) return true;
  const bool was_calm = trial_.course.calm_before(failed_at_) <= failed_at_;
  if (was_calm && trial.course.calm_before(failed_at) > failed_at) return true;
  if (!needs_time_ || failed_at < finale_of(scenario)) return false;
  return calm_before_finale(scenario, trial.course) < needed_calm_ ||
         rest_of_run(scenario, trial.course) < needed_rest_;
}

void RealAttempts::take(const Scenario& scenario, const RealTrial& trial, std::size_t failure) {
  best_.scenario = scenario;
  best_.failure = trial.failures[failure];
  best_.events_after = trial.events;
  best_.host_files = trial.host_files;
  trial_ = trial;
  failed_at_ = trial.times.at(failure);
  if (options_.limits.progress) options_.limits.progress(best_.scenario, best_.trials);
}

bool RealAttempts::repeat() {
  const auto trial = run_once(best_.scenario, true);
  if (!trial) return false;
  const auto failure = find_failure(*trial);
  if (!failure) best_.second_run = SecondRun::WithoutFailure;
  else if (trial->digest != trial_.digest) best_.second_run = SecondRun::WithOtherDigest;
  else if (best_.second_run == SecondRun::NotTried) best_.second_run = SecondRun::Exactly;
  if (!failure) return false;
  take(Scenario(best_.scenario), *trial, *failure);
  if (best_.trials == 1 && may_fail_by_being_slow(best_.scenario, best_.failure)) {
    needs_time_ = true;
    needed_calm_ = calm_before_finale(best_.scenario, trial_.course);
    needed_rest_ = rest_of_run(best_.scenario, trial_.course);
  }
  return true;
}

bool RealAttempts::attempt(const Change& change, std::uint64_t other_seeds) {
  if (is_over()) return false;
  Scenario candidate = best_.scenario;
  change(candidate);
  mend_triggers(candidate.faults);
  if (candidate == best_.scenario || !still_spares(options_.limits.spared, best_.scenario, candidate)) return false;
  if (!can_be_read_again(candidate) && can_be_read_again(best_.scenario)) return false;
  for (std::uint64_t i = 0; i <= other_seeds && !is_over(); ++i) {
    candidate.seed = i == 0 ? best_.scenario.seed : i + (i >= best_.scenario.seed ? 1 : 0);
    if (std::ranges::count(refused_, candidate) > 0) continue;
    const auto trial = run_once(candidate, false);
    const auto failure = trial ? find_failure(*trial) : std::nullopt;
    if (failure && !has_other_cause(candidate, *trial, trial->times.at(*failure))) {
      take(candidate, *trial, *failure);
      return true;
    }
    if (trial) refused_.push_back(candidate);
  }
  return false;
}

}  // namespace faultline
