// passes.hpp: the shrink passes that apply to any scenario, and the plans that consist only of them.
#pragma once
#include "faults/shrinking/driver.hpp"

namespace faultline::shrinking {

/// For runs of milliseconds. Also simplifies the network, the stack and every number.
ShrinkPlan thorough_plan();
/// For runs of seconds. Begins with the changes that make later runs cheaper.
ShrinkPlan quick_plan();
/// Only removes faults, because even a correct system is inconclusive with too little time or too few requests.
ShrinkPlan inconclusive_plan();

// ---- removal_passes.cpp

/// Replaces random targets and requests by those that were drawn, so that they can be removed individually.
void write_out_draws(ShrinkDriver&);
/// Removes the faults that had no effect or followed the failure, and most of the time after the failure.
void remove_irrelevant(ShrinkDriver&);
void remove_faults(ShrinkDriver&);
void remove_requests(ShrinkDriver&);
void remove_faults_with_other_seeds(ShrinkDriver&);
void remove_requests_with_other_seeds(ShrinkDriver&);
void remove_reseeds(ShrinkDriver&);
void halve_request_counts(ShrinkDriver&);
void remove_processes(ShrinkDriver&);
/// Removes single processes from the targets of faults.
void remove_targets(ShrinkDriver&);

// ---- churn_crashes.cpp

/// Replaces churn by its single crashes, unless its targets or times are known only during the run.
void write_out_churn(ShrinkDriver&);

// ---- time_passes.cpp

/// Finds the earliest round `until` by bisection, which also works for a failure that has no time.
void bisect_end(ShrinkDriver&);
void shorten_run_with_other_seeds(ShrinkDriver&);
/// Ignores the limits, because this one run can remove most of the events.
void end_at_failure(ShrinkDriver&);
void halve_all_times(ShrinkDriver&);
void halve_fault_times(ShrinkDriver&);
void halve_request_times(ShrinkDriver&);
void shorten_faults(ShrinkDriver&);
/// Shortens the periods between requests and the beginnings and ends of faults.
void remove_idle_time(ShrinkDriver&);
void round_times(ShrinkDriver&);
void round_end_up(ShrinkDriver&);

// ---- simplifying_passes.cpp

/// Restores the defaults of the network, storage, clocks and protocol.
void simplify_settings(ShrinkDriver&);
void simplify_timing_with_other_seeds(ShrinkDriver&);
/// Substitutes lower-layer algorithms that need far fewer events.
void replace_parts(ShrinkDriver&);
/// Replaces random losses by individual lost messages, if few of them matter.
void replace_random_losses(ShrinkDriver&);
/// Simplifies what each fault does.
void simplify_faults(ShrinkDriver&);
/// Makes each fault begin immediately at the first matching event.
void reset_triggers(ShrinkDriver&);
/// Simplifies triggers in small steps, and broadens them.
void simplify_triggers(ShrinkDriver&);

// ---- resampling.cpp

/// Changes only the seed, if the run then has fewer events.
void pick_best_seed(ShrinkDriver&);
/// Returns a pass that searches much smaller scenarios for a failure that no small change preserves.
ShrinkPass resampling_pass();

// ---- building blocks

/// A round time that is slightly later.
Time round_time_after(Time);
/// Returns whether the run now ends at `until`, which is earlier than before.
bool attempt_end_at(ShrinkDriver&, Time until, std::uint64_t other_seeds = 0);
/// Removes as much as possible of the time between two moments.
void shorten_period(ShrinkDriver&, Time from, Time to);
/// Attempts a change that only improves readability, and so may add few events.
bool attempt_simpler(ShrinkDriver&, const ShrinkDriver::Change&);
bool has_random_latency(const Scenario&);
/// Each change substitutes one lower-layer algorithm, except one whose port has the property `kept_check`.
std::vector<ShrinkDriver::Change> part_replacements(const Scenario&, std::string_view kept_check = {});

}  // namespace faultline::shrinking
