#include "faults/shrinking/rank_timing.hpp"

#include <algorithm>

#include "check/assumptions.hpp"
#include "faults/shrinking/passes.hpp"
#include "faults/shrinking/scenario_parts.hpp"
#include "faults/shrinking/simpler_triggers.hpp"
#include "faults/workers/real_trial.hpp"
#include "sim/scenario/file/check_triggers.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline {
namespace {
using namespace std::chrono_literals;

/// The events of all runs together: the limit of three fuzzing runs (TrialOptions::most_events).
constexpr std::uint64_t rehearsal_budget = 6'000'000;
constexpr std::uint64_t cost_of_setup = 2'000;  // a run takes as long to start as so many events
/// The time that a saved failure leaves after the violation: this much, and a fifth of the run for late timers.
constexpr Duration least_margin = 20ms;

/// Leaves out the assumptions that depend on the moment at which the run ends.
Needs assumptions_held(const Scenario& s) {
  constexpr Needs lasting = Needs::Synchrony | Needs::Majority | Needs::OneCorrect | Needs::Recovery | Needs::Lossless |
                            Needs::Stop | Needs::Tolerated | Needs::Honest | Needs::FewDown;
  const JudgedRunOptions options{.go_on = GoOn::Never, .most_events = TrialOptions{}.most_events};
  return held(judged_run(s, deploy(s), options).facts) & lasting;
}

/// Moves the ends of all faults, and then each single time, by a nanosecond.
std::vector<Scenario> nudged_forms(const Scenario& s) {
  std::vector<Scenario> forms;
  for (const Duration by : {1ns, -1ns}) {
    const auto move_end = [&](Fault& fault) {
      if (fault.lasts) fault.lasts = std::max(*fault.lasts + by, 1ns);
    };
    std::ranges::for_each(forms.emplace_back(s).faults, move_end);
    for (std::size_t line = 0; line < s.faults.size(); ++line) {
      move_end(forms.emplace_back(s).faults[line]);
      forms.emplace_back(s).faults[line].at = std::max(s.faults[line].at + by, Time{});
    }
    for (std::size_t line = 0; line < s.workload.size(); ++line)
      forms.emplace_back(s).workload[line].first() = std::max(s.workload[line].first() + by, Time{});
  }
  std::erase(forms, s);
  return forms;
}

Time end_after(Time failed_at) {
  return shrinking::round_time_after(failed_at + failed_at.time_since_epoch() / 5 + least_margin);
}

/// Runs forms of one scenario, and looks for one failure in them.
class Rehearsals {
 public:
  Rehearsals(Failure failure, std::function<bool()> should_continue)
      : failure_(std::move(failure)),
        should_continue_(std::move(should_continue)) {}

  bool is_over() const { return spent_ >= rehearsal_budget || !should_continue_(); }

  std::optional<ObservedFailure> run(const Scenario& s) {
    const RealTrial trial = try_with_course(s, {.liveness = failure_.liveness});
    spent_ += cost_of_setup + trial.events;
    return find_observed_failure(s, trial, [&](const Failure& failure) { return failure.is_like(failure_); });
  }

  /// Returns the run with time after its failure.
  std::optional<ObservedFailure> run_with_margin(Scenario s) {
    const Time planned_end = s.until;
    s.until = end_after(planned_end);
    auto found = run(s);
    if (!found || found->failed_at >= planned_end) return found;
    s.until = std::max(end_after(found->failed_at), shrinking::round_time_after(planned_end));
    return run(s);
  }

  bool fails_as_simulated_ranks(Scenario s) {
    s.schedule.processes.resize(s.processes.count);
    return run(s).has_value();
  }

 private:
  const Failure failure_;
  const std::function<bool()> should_continue_;
  std::uint64_t spent_ = 0;
};

/// The best form of a failure so far.
class BestForm {
 public:
  explicit BestForm(ObservedFailure run) : run_(std::move(run)) {}
  const ObservedFailure& run() const { return run_; }

  /// Rejects a form that breaks a further assumption, because it might fail even after the bug is fixed.
  bool replace_by(ObservedFailure other) {
    if (!is_valid_scenario_text(to_json(other.scenario))) return false;
    if (!held_) held_ = assumptions_held(run_.scenario);
    const Needs held_by_other = assumptions_held(other.scenario);
    if (!has(held_by_other, *held_)) return false;
    run_ = std::move(other);
    held_ = held_by_other;
    return true;
  }

 private:
  ObservedFailure run_;
  std::optional<Needs> held_;
};

/// Returns whether ranks accept the best form. A fault precedes all events of its time, so 1 ns puts it after its
/// event.
bool replace_rejected_triggers(Rehearsals& rehearsals, BestForm& best) {
  if (check_triggers_on_ranks(best.run().scenario).empty()) return true;
  for (const Duration delay : {0ns, 1ns}) {
    const auto timed = with_times_for_ranks(best.run().scenario, delay);
    auto found = timed ? rehearsals.run_with_margin(*timed) : std::nullopt;
    if (found && best.replace_by(*std::move(found))) return true;
  }
  return false;
}

void separate_simultaneous_events(Rehearsals& rehearsals, BestForm& best) {
  if (rehearsals.fails_as_simulated_ranks(best.run().scenario)) return;
  for (const Scenario& form : nudged_forms(best.run().scenario)) {
    if (rehearsals.is_over()) return;
    auto found = rehearsals.fails_as_simulated_ranks(form) ? rehearsals.run(form) : std::nullopt;
    if (found && best.replace_by(*std::move(found))) return;
  }
}

}  // namespace

std::optional<RetimedFailure> retime_for_ranks(const Scenario& shrunk, const Failure& failure,
                                               const std::function<bool()>& should_continue) {
  Rehearsals rehearsals(failure, should_continue);
  auto longer = rehearsals.run_with_margin(shrunk);
  if (!longer) return {};
  BestForm best(*std::move(longer));
  if (replace_rejected_triggers(rehearsals, best)) separate_simultaneous_events(rehearsals, best);
  return RetimedFailure{best.run().scenario, best.run().failure};
}

}  // namespace faultline
