#include "faults/machines/shrink_plan.hpp"

#include <algorithm>

#include "check/checks_of_clients.hpp"
#include "check/history/run_rules.hpp"
#include "check/history/workloads/workloads.hpp"
#include "faults/machines/smaller_machines.hpp"
#include "faults/shrinking/passes.hpp"
#include "faults/shrinking/removals.hpp"

namespace faultline::shrinking {
namespace {
using namespace std::chrono_literals;

// ---- keeping the cause. A command's exit status does not say why it failed, so an equal code is not enough.

bool has_final_commands(const MachineGroup& group) { return !group.final_commands.empty(); }

bool has_final_phase(const Scenario& s) {
  return std::ranges::any_of(s.machines, [](const auto& group) { return group.workload || has_final_commands(group); });
}

/// A command that checks what clients did may also fail just because they did less. A history cannot.
bool needs_all_requests(const ObservedFailure& run) {
  const auto may_check = [](const MachineGroup& group) {
    return has_final_commands(group) || (group.is_client && !group.workload);
  };
  return run.failure.check != check_of_client_history && std::ranges::any_of(run.scenario.machines, may_check);
}

/// An earlier end leaves less time for requests, and turns a permanent outage into one that might still end.
bool ends_too_early(const ShrinkDriver& driver, const Scenario& candidate) {
  const ObservedFailure& best = driver.best_run();
  if (candidate.until >= best.scenario.until) return false;
  return best.failure.code == "stopped-serving" || (has_final_phase(best.scenario) && needs_all_requests(best));
}

/// A final command may come too early. So may a final read, if the consistency model only requires convergence. Those
/// models are the ones that judge_workload() checks.
bool may_fail_by_being_slow(const ObservedFailure& run) {
  if (run.failure.check != check_of_client_history)
    return std::ranges::any_of(run.scenario.machines, has_final_commands);
  const auto model = history::file_model(history::rules_of_run(run.scenario).model);
  return model && history::judge_workload({}, *model).has_value();
}

Duration recovery_time(const ObservedFailure& run) {
  return finale_of(run.scenario) - std::min(finale_of(run.scenario), run.trial.course.calm_before(run.scenario.until));
}

Duration time_after_requests(const ObservedFailure& run) {
  const auto& requests = run.trial.course.requests;
  return run.scenario.until - (requests.empty() ? Time{} : requests.back().written.at);
}

bool fails_during_fault(const ObservedFailure& run) {
  return run.trial.course.calm_before(run.failed_at) > run.failed_at;
}

bool has_other_cause(const ShrinkDriver& driver, const ObservedFailure& candidate) {
  for (const Failure& failure : candidate.trial.failures)
    if (std::ranges::count(driver.best_run().trial.failures, failure.check, &Failure::check) == 0) return true;
  if (fails_during_fault(candidate) && !fails_during_fault(driver.best_run())) return true;
  const ObservedFailure& original = driver.original();
  if (candidate.failed_at < finale_of(candidate.scenario) || !may_fail_by_being_slow(original)) return false;
  return recovery_time(candidate) < recovery_time(original) ||
         time_after_requests(candidate) < time_after_requests(original);
}

// ---- passes

void remove_stalls(ShrinkDriver& driver) {
  constexpr Duration shortest = 50ms;  // a shorter period rarely contains a stall
  for (std::size_t group = 0; group < driver.best().machines.size(); ++group) {
    driver.attempt([&](Scenario& s) { s.machines[group].stalls = {}; }, driver.early_seeds());
    const ThreadStalls left = driver.best().machines[group].stalls;
    const Duration half = (std::min(left.to, driver.failed_at()) - left.from) / 2;
    if (left.one_in == 0 || half < shortest) continue;
    const Time middle = std::chrono::floor<std::chrono::milliseconds>(left.from + half);
    if (!driver.attempt([&](Scenario& s) { s.machines[group].stalls.to = middle; }, driver.seeds_if_stuck()))
      driver.attempt([&](Scenario& s) { s.machines[group].stalls.from = middle; }, driver.seeds_if_stuck());
  }
}

void remove_upgrades(ShrinkDriver& driver) {
  for (std::size_t group = 0; group < driver.best().machines.size(); ++group) {
    const auto remove = [&](std::size_t begin, std::size_t end) {
      driver.attempt([&](Scenario& s) { removals::erase_lines(s.machines[group].upgrades, begin, end); },
                     driver.seeds_if_stuck());
    };
    removals::try_ranges([&] { return driver.best().machines[group].upgrades.size(); }, remove);
  }
}

/// The final reads then come earlier, and so does a failure that they reveal.
void end_soon_after_faults(ShrinkDriver& driver) {
  if (!has_final_phase(driver.best()) || fails_during_fault(driver.best_run())) return;
  const Time recovered = driver.course().calm_before(driver.failed_at()) + required_recovery_time(driver.original());
  const Time worthwhile{driver.best().until.time_since_epoch() / 10 * 9};
  for (const Duration margin : {0ms, 500ms, 2000ms, 8000ms}) {
    const Time until = smaller_machines::end_for_finale(recovered + margin);
    if (until > worthwhile || attempt_end_at(driver, until)) return;
  }
}

void start_final_phase_at_failure(ShrinkDriver& driver) {
  if (has_final_phase(driver.best())) attempt_end_at(driver, smaller_machines::end_for_finale(driver.failed_at()));
}

/// Also removes the time in which the clients wait or do unnecessary work.
void reduce_workloads(ShrinkDriver& driver) {
  if (driver.best_run().failure.check == check_of_recovery || needs_all_requests(driver.best_run())) return;
  const auto has_written_requests = [&] { return smaller_machines::count_written_requests(driver.best()) > 0; };
  reduce_random_requests(driver);
  for (std::size_t group = 0; group < driver.best().machines.size(); ++group)
    if (driver.best().machines[group].workload)
      shorten_period(driver, Time{}, Time{driver.best().machines[group].start});
  const RealCourse& course = driver.course();
  if (!has_written_requests() && course.first_answer && !course.disturbances.empty())
    shorten_period(driver, *course.first_answer, course.disturbances.front().from);
  reduce_written_requests(driver);
  if (has_written_requests()) remove_idle_time(driver);
}

}  // namespace

Duration required_recovery_time(const ObservedFailure& original) {
  return may_fail_by_being_slow(original) ? recovery_time(original) : Duration{};
}

ShrinkPlan machine_plan() {
  const ShrinkPasses passes{remove_irrelevant, remove_faults,         remove_stalls,
                            remove_upgrades,   end_soon_after_faults, remove_faults_with_other_seeds,
                            reduce_workloads,  remove_targets,        shorten_faults,
                            halve_fault_times, reset_triggers};
  return {.each_round = passes,
          .when_stuck = passes,
          .last = {end_at_failure, start_final_phase_at_failure},
          .forbids = ends_too_early,
          .has_other_cause = has_other_cause};
}

}  // namespace faultline::shrinking
