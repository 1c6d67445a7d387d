#include "machines/search/shrink_plan.hpp"

#include <algorithm>

#include "check/machines/default_checks.hpp"
#include "check/machines/premature.hpp"
#include "faults/shrinking/passes.hpp"
#include "faults/shrinking/removals.hpp"
#include "faults/shrinking/scenario_parts.hpp"
#include "machines/search/mpi_job.hpp"
#include "machines/search/shrink_options.hpp"
#include "machines/search/smaller_machines.hpp"
#include "sim/fault/syscall_site.hpp"

namespace faultline::shrinking {
namespace {
using namespace std::chrono_literals;

// ---- keeping the cause. A command's exit status does not say why it failed, so an equal code is not enough.

bool has_final_commands(const MachineGroup& group) { return !group.final_commands.empty(); }

bool has_final_phase(const Scenario& s) { return std::ranges::any_of(s.machines, faultline::has_final_phase); }

/// A command that checks what clients did may also fail just because they did less. A history cannot.
bool needs_all_requests(const ObservedFailure& run) {
  return run.failure.check != check_of_client_history &&
         std::ranges::any_of(run.scenario.machines, may_run_final_check);
}

/// An earlier end leaves less time for requests, and turns a permanent outage into one that might still end.
bool ends_too_early(const ShrinkDriver& driver, const Scenario& candidate) {
  const ObservedFailure& best = driver.best_run();
  if (candidate.until >= best.scenario.until) return false;
  if (std::ranges::any_of(best.scenario.machines, &MachineGroup::must_finish)) return true;
  if (std::ranges::any_of(best.scenario.machines, is_suite)) return true;  // a fixed system needs the time to pass
  for (const char* outage :
       {"stopped-serving", default_checks::never_serves, default_checks::never_healthy, default_checks::keeps_failing})
    if (best.failure.code == outage) return true;
  return has_final_phase(best.scenario) && needs_all_requests(best);
}

/// No run is needed to see that a history without clients is correct.
bool is_pointless(const ShrinkDriver& driver, const Scenario& candidate) {
  const bool needs_history = driver.best_run().failure.check == check_of_client_history;
  return (needs_history && std::ranges::none_of(candidate.machines, has_history)) || ends_too_early(driver, candidate);
}

/// A final command may come too early. So may a final read, if the consistency model only requires convergence.
bool may_fail_by_being_slow(const ObservedFailure& run) {
  if (run.failure.check != check_of_client_history)
    return std::ranges::any_of(run.scenario.machines, has_final_commands);
  return may_be_stale_read(run.failure.code, run.scenario);
}

Duration recovery_time(const ObservedFailure& run) {
  return finale_of(run.scenario) - std::min(finale_of(run.scenario), run.trial.course.calm_before(run.scenario.until));
}

Duration time_after_requests(const ObservedFailure& run) {
  const auto& requests = run.trial.course.requests;
  return run.scenario.until - (requests.empty() ? Time{} : requests.back().written.at);
}

/// Removing a request can delay a triggered fault by a few round trips, because the next request must then connect.
bool is_clearly_shorter(Duration wait, Duration original) {
  constexpr int tolerance_divisor = 50;
  return wait < original - original / tolerance_divisor;
}

bool fails_during_fault(const ObservedFailure& run) {
  return run.trial.course.calm_before(run.failed_at) > run.failed_at;
}

bool has_other_cause(const ShrinkDriver& driver, const ObservedFailure& candidate) {
  for (const Failure& failure : candidate.trial.failures)
    if (!std::ranges::contains(driver.best_run().trial.failures, failure.check, &Failure::check)) return true;
  if (fails_during_fault(candidate) && !fails_during_fault(driver.best_run())) return true;
  const ObservedFailure& original = driver.original();
  if (candidate.failed_at < finale_of(candidate.scenario) || !may_fail_by_being_slow(original)) return false;
  return is_clearly_shorter(recovery_time(candidate), recovery_time(original)) ||
         is_clearly_shorter(time_after_requests(candidate), time_after_requests(original));
}

// ---- passes

/// Bisects the end of the preemptions, so that the last one in the timeline is the one that matters.
void end_preemptions_early(ShrinkDriver& driver) {
  constexpr Duration resolution = 2ms;
  for (std::size_t group = 0; group < driver.best().machines.size(); ++group) {
    const ThreadStalls stalls = driver.best().machines[group].stalls;
    if (!stalls.preempts) continue;
    for (Time low = stalls.from, high = std::min(stalls.to, driver.failed_at()); high - low > resolution;) {
      const Time middle = std::chrono::floor<std::chrono::milliseconds>(low + (high - low) / 2);
      if (driver.attempt([&](Scenario& s) { s.machines[group].stalls.to = middle; })) high = middle;
      else low = middle;
    }
  }
}

void keep_one_kind_of_stall(ShrinkDriver& driver, std::size_t group) {
  if (const ThreadStalls& both = driver.best().machines[group].stalls; !both.preempts || both.one_in == 0) return;
  const auto remove_preemption = [&](Scenario& s) {
    s.machines[group].stalls.preempts = false;
    s.machines[group].stalls.between_processes = false;
    s.machines[group].stalls.steps = ThreadStalls{}.steps;
  };
  if (!driver.attempt(remove_preemption)) driver.attempt([&](Scenario& s) { s.machines[group].stalls.one_in = 0; });
}

void remove_stalls(ShrinkDriver& driver) {
  constexpr Duration shortest = 50ms;  // a shorter period rarely contains a stall
  for (std::size_t group = 0; group < driver.best().machines.size(); ++group) {
    driver.attempt([&](Scenario& s) { s.machines[group].stalls = {}; }, driver.seeds_if_stuck());
    keep_one_kind_of_stall(driver, group);
    const ThreadStalls left = driver.best().machines[group].stalls;
    const Duration half = (std::min(left.to, driver.failed_at()) - left.from) / 2;
    if (left.one_in == 0 || left.preempts || half < shortest) continue;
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

void remove_alternatives(ShrinkDriver& driver) {
  for (std::size_t group = 0; group < driver.best().machines.size(); ++group)
    for (const std::string& name : std::vector(driver.best().machines[group].used_alternatives))
      driver.attempt([&](Scenario& s) { std::erase(s.machines[group].used_alternatives, name); }, driver.early_seeds());
}

/// The suite then reaches its second run earlier, so a fault at a call may have to wait for a later one.
void keep_only_failing_test(ShrinkDriver& driver) {
  const Failure failure = driver.best_run().failure;
  if (!failure.code.starts_with("tests-") || failure.cause.empty()) return;
  driver.attempt([&](Scenario& s) {
    for (MachineGroup& group : s.machines)
      if (group.suite) group.suite->only = failure.cause;
  });
}

/// Replaces the periods of disk errors by the syscalls that they have hit, of which remove_faults() then keeps those
/// that matter. If there are many, the first ones are the likeliest cause.
void name_failed_syscalls(ShrinkDriver& driver) {
  constexpr std::size_t most_named = 16;
  const std::vector<RealCourse::FailedSyscall> failed = driver.course().failed_syscalls;
  const auto only_fails_syscalls = [](const Fault& fault) {
    const auto* const disk = std::get_if<DiskFault>(&fault.what);
    return disk && fault.name.empty() &&
           *disk == DiskFault{.target = disk->target, .full = disk->full, .errors = disk->errors};
  };
  if (failed.empty() || std::ranges::none_of(driver.best().faults, only_fails_syscalls)) return;
  for (const std::size_t count : std::set{std::size_t{1}, std::min(failed.size(), most_named)}) {
    const auto replace = [&](Scenario& s) {
      std::erase_if(s.faults, only_fails_syscalls);
      for (const auto& call : std::span(failed).first(count))
        s.faults.push_back(fault_at_syscall(SyscallFault{call.error}, call.process, call.pattern, call.at, call.nth));
      std::ranges::stable_sort(s.faults, {}, &Fault::at);
    };
    if (driver.attempt(replace, driver.early_seeds())) return remove_faults(driver);
  }
}

/// The final reads then come earlier, and so does a failure that they reveal.
void end_soon_after_faults(ShrinkDriver& driver) {
  if (!has_final_phase(driver.best()) || fails_during_fault(driver.best_run())) return;
  const Time recovered = driver.course().calm_before(driver.failed_at()) + required_recovery_time(driver.original());
  const Time worthwhile{driver.best().until.time_since_epoch() / 10 * 9};
  for (const Duration margin : {0ms, 500ms, 2000ms, 8000ms}) {
    const Time until = smaller_machines::end_for_finale(recovered + margin);
    const auto end_there = [&](Scenario& s) {
      s.finish_from.reset();
      end_scenario_at(s, until);
    };
    if (until > worthwhile || recovered + margin >= driver.course().final_phase || driver.attempt(end_there)) return;
  }
}

void start_final_phase_at_failure(ShrinkDriver& driver) {
  if (has_final_phase(driver.best())) attempt_end_at(driver, smaller_machines::end_for_finale(driver.failed_at()));
}

/// Also removes the time in which the clients wait or do unnecessary work.
void reduce_requests(ShrinkDriver& driver) {
  const auto has_written_requests = [&] { return count_written_requests(driver.best()) > 0; };
  reduce_written_requests(driver);
  reduce_random_requests(driver);  // if the failure disappears when they are written out
  for (std::size_t group = 0; group < driver.best().machines.size(); ++group)
    if (driver.best().machines[group].workload)
      shorten_period(driver, Time{}, Time{driver.best().machines[group].start});
  const RealCourse& course = driver.course();
  if (!has_written_requests() && course.first_answer && !course.disturbances.empty())
    shorten_period(driver, *course.first_answer, course.disturbances.front().from);
  if (has_written_requests()) remove_idle_time(driver);
}

Scenario without_faults_and_stalls(Scenario s) {
  s.faults.clear();
  for (MachineGroup& group : s.machines) group.stalls = {};
  return s;
}

/// An audit may fail just because clients did less, so it must still pass without the faults.
void reduce_workloads(ShrinkDriver& driver) {
  if (driver.best_run().failure.check == check_of_recovery) return;
  if (!needs_all_requests(driver.best_run())) return reduce_requests(driver);
  const ObservedFailure before = driver.best_run();
  if (before.scenario == without_faults_and_stalls(before.scenario)) return;
  reduce_requests(driver);
  if (driver.best() == before.scenario) return;
  if (!driver.passes(without_faults_and_stalls(driver.best()))) driver.restore(before);
}

// ---- saving runs

/// What consecutive rejections in one stage may cost. A unit of work takes about 50 µs, so this is a twentieth of the
/// time limit. Counting work makes the result independent of the host's speed and of snapshots.
std::uint64_t stage_budget(const ShrinkDriver& driver) { return static_cast<std::uint64_t>(driver.time_limit() / 1ms); }
/// A stage with fewer rejections than this rarely achieves anything.
constexpr std::uint64_t fewest_rejections = 6;
/// If the necessary requests are scattered, a dozen large removals fail before the first small one succeeds.
constexpr std::uint64_t stages_for_requests = 3;

/// Returns a pass that gives up on the passes when their rejections exceed the budget of so many stages.
ShrinkPass with_budget(const ShrinkPasses& passes, std::uint64_t stages = 1) {
  return [passes, stages](ShrinkDriver& driver) {
    driver.limit_rejections(std::max(stages * stage_budget(driver), fewest_rejections * driver.cost_of_run()));
    driver.apply(passes);
    if (driver.is_over()) driver.note_unfinished();
    driver.limit_rejections({});
  };
}

bool are_runs_cheap(const ShrinkDriver& driver) {
  return fewest_rejections * driver.cost_of_run() <= stage_budget(driver);
}

bool is_easy_to_read(const ShrinkDriver& driver) {
  return driver.best().faults.size() <= 1 && driver.course().requests.size() <= 1;
}

/// The rounds after the first one gain little, which is not worth expensive runs.
void limit_further_rounds(ShrinkDriver& driver) {
  driver.limit_rejections(are_runs_cheap(driver) ? stage_budget(driver) : 0);
}

/// An outage of seconds costs more than the run that shortens it, unless the run must wait long afterwards anyway.
void shorten_outages(ShrinkDriver& driver) {
  if (required_recovery_time(driver.original()) > Duration{}) return;
  driver.attempt([&](Scenario& s) {
    constexpr int divisor = 10;
    for (Fault& fault : s.faults)
      if (fault.lasts >= divisor * driver.effort().resolution) fault.lasts = rounded(*fault.lasts / divisor, 1);
  });
}

void finish_after_faults(Scenario& s, const ShrinkDriver& driver) {
  const Time calm = driver.course().calm_before(driver.failed_at());
  if (calm < s.finish_from.value_or(finale_of(s))) s.finish_from = std::chrono::ceil<std::chrono::milliseconds>(calm);
}

void reduce_faults(ShrinkDriver& driver) {
  driver.apply({remove_faults, remove_stalls, remove_upgrades, end_preemptions_early, with_budget({remove_targets})});
}

/// A failure that more time might cure needs a long wait after the faults. The candidates omit it, and only the result
/// must fail with it. Returns false if that has not worked.
bool reduce_faults_without_waiting(ShrinkDriver& driver) {
  const ObservedFailure before = driver.best_run();
  driver.accept_suspected(true);
  const bool is_shortened = driver.attempt([&](Scenario& s) { finish_after_faults(s, driver); });
  if (is_shortened) reduce_faults(driver);
  driver.accept_suspected(false);
  Scenario result = driver.best();
  result.finish_from.reset();
  driver.restore(before);
  if (result == before.scenario) return is_shortened;
  driver.ignore_limits();  // without this run, all of the candidates were in vain
  const bool is_confirmed = driver.attempt([&](Scenario& s) { s = result; });
  driver.ignore_limits(false);
  return is_confirmed;
}

void reduce_faults_cheaply(ShrinkDriver& driver) {
  const bool waits = !driver.best().finish_from && may_fail_by_being_slow(driver.best_run()) &&
                     driver.failed_at() >= finale_of(driver.best());
  if (!waits || are_runs_cheap(driver) || !reduce_faults_without_waiting(driver)) reduce_faults(driver);
}

/// A fault may only be needed because its removal changes all later events.
void remove_more_faults(ShrinkDriver& driver) {
  if (driver.best().faults.size() > 1) remove_faults_with_other_seeds(driver);
}

/// Fast mode changes the whole schedule, so the failure often depends on it.
void remove_fast_mode(ShrinkDriver& driver) {
  driver.attempt([](Scenario& s) { s.fast_from.reset(); });
}

/// Without preemptions more requests complete, and without an early finish the final-read phase lasts longer.
bool may_grow(const Scenario& s) {
  return s.finish_from ||
         std::ranges::any_of(s.machines, [](const MachineGroup& group) { return group.stalls.preempts; });
}

/// A fault that waits only for its call still finds it after a rebuild has shifted all times.
void untie_calls_from_time(ShrinkDriver& driver) {
  if (std::ranges::any_of(driver.best().machines, is_suite)) return;  // its first run must stay free of faults
  driver.ignore_limits();
  driver.attempt([](Scenario& s) {
    for (Fault& fault : s.faults) {
      if (!fault.when || !is_call_event(fault.when->event)) continue;
      fault.at = {};
      fault.when->latest.reset();
    }
  });
  driver.ignore_limits(false);
}

void lift_budget(ShrinkDriver& driver) { driver.limit_rejections({}); }

/// After the final reads the run is idle, so a failure that they reveal gains nothing from an earlier end.
void trim_end(ShrinkDriver& driver) {
  if (has_final_phase(driver.best()) && driver.failed_at() >= finale_of(driver.best()) && !are_runs_cheap(driver))
    return;
  end_at_failure(driver);
  start_final_phase_at_failure(driver);
}

}  // namespace

Duration required_recovery_time(const ObservedFailure& original) {
  return may_fail_by_being_slow(original) ? recovery_time(original) : Duration{};
}

ShrinkPlan machine_plan() {
  const ShrinkPasses passes{remove_irrelevant, remove_faults,         remove_stalls,    remove_upgrades,
                            shorten_faults,    end_soon_after_faults, reduce_workloads, remove_faults_with_other_seeds,
                            remove_targets,    halve_fault_times};
  const auto round = [passes](ShrinkDriver& driver) {
    if (!is_easy_to_read(driver)) driver.apply(passes, driver.seeds_if_stuck());
    else if (driver.course().requests.empty())  // otherwise reduce_workloads() has removed the idle time
      driver.apply({shorten_faults, halve_fault_times, end_soon_after_faults});
  };
  return {.first = {remove_irrelevant, reduce_faults_cheaply, name_failed_syscalls, remove_alternatives,
                    keep_only_failing_test, shorten_outages, end_soon_after_faults, with_budget({remove_more_faults}),
                    with_budget({reduce_workloads}, stages_for_requests), remove_boot_variations, limit_further_rounds},
          .each_round = {round},
          .when_stuck = {round},
          .last = {reset_triggers, remove_reseeds, remove_fast_mode, lift_budget, try_default_ext4,
                   end_preemptions_early, trim_end, untie_calls_from_time},
          .forbids = is_pointless,
          .has_other_cause = has_other_cause,
          .may_grow = may_grow};
}

/// A job ends by itself, so `until` stays. Without its faults it often gets further, and has more events.
ShrinkPlan job_plan() {
  return {.first = {remove_faults, remove_boot_variations},
          .each_round = {remove_faults, remove_targets, shorten_faults},
          .when_stuck = {remove_faults_with_other_seeds},
          .last = {remove_boot_variations, round_times},
          .may_grow = [](const Scenario&) { return true; }};
}

}  // namespace faultline::shrinking
