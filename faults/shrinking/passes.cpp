#include "faults/shrinking/passes.hpp"

namespace faultline::shrinking {

ShrinkPlan thorough_plan() {
  return {.first = {write_out_draws, remove_irrelevant},
          .each_round = {write_out_churn, bisect_end, halve_all_times, halve_fault_times, halve_request_times,
                         remove_faults, remove_requests, halve_request_counts, resampling_pass(), remove_processes,
                         remove_idle_time, simplify_settings, simplify_faults, remove_targets, shorten_faults,
                         simplify_triggers, replace_random_losses, remove_reseeds, round_times},
          .when_stuck = {remove_faults_with_other_seeds, remove_requests_with_other_seeds, replace_parts,
                         simplify_timing_with_other_seeds, shorten_run_with_other_seeds, pick_best_seed},
          .last = {round_end_up}};
}

ShrinkPlan inconclusive_plan() {
  const auto leaves_less_time = [](const ShrinkDriver& driver, const ObservedFailure& candidate) {
    const Time end = candidate.scenario.until;
    return candidate.trial.course.calm_before(end) > driver.original().trial.course.calm_before(end);
  };
  return {.each_round = {write_out_churn, remove_faults, remove_targets},
          .has_other_cause = leaves_less_time,
          .may_grow = [](const Scenario&) { return true; }};
}

ShrinkPlan quick_plan() {
  return {.each_round = {write_out_churn, remove_irrelevant, remove_faults, remove_requests,
                         remove_faults_with_other_seeds, remove_processes, remove_targets, shorten_faults,
                         halve_fault_times, reset_triggers, halve_request_counts, remove_reseeds},
          .when_stuck = {remove_faults_with_other_seeds},
          .last = {end_at_failure}};
}

}  // namespace faultline::shrinking
