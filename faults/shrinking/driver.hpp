// driver.hpp: the shrinker's search, which is the same for every system under test.
//
// Shrinking is greedy. A *pass* proposes changes to the best scenario so far. The driver runs each candidate, and keeps
// it if it fails in the same way and has no more events than the original run. The limit is the original and not the
// best run, because removing a crash adds events that a later pass removes again. Every kept scenario is thus a valid
// result, and shrinking can stop at any time.
//
// The target description supplies the passes as a ShrinkPlan. They are repeated with the scenario's own seed until
// nothing changes: randomness is keyed, so a candidate equals the best run up to its first change. Other seeds multiply
// the cost of each rejection, so most passes try them only when the search is stuck.
//
// The cost of a run determines the ShrinkEffort and where candidates execute. All of them go through
// ShrinkDriver::execute(), which also knows the best run, and so the prefix that a candidate shares with it.
// Machines resume from a snapshot of that prefix, and the result is confirmed by a run from the start.
#pragma once
#include <set>

#include "faults/shrinking/shrink.hpp"
#include "faults/snapshots/trial_runner.hpp"
#include "faults/workers/real_trial.hpp"

namespace faultline {

class ShrinkDriver;
using ShrinkPass = std::function<void(ShrinkDriver&)>;
using ShrinkPasses = std::vector<ShrinkPass>;

struct ObservedFailure {
  Scenario scenario;
  Failure failure;
  RealTrial trial{};
  Time failed_at{};  ///< the end of the run if the failure has no time
};

/// Returns the first of the trial's failures that `is_wanted`.
std::optional<ObservedFailure> find_observed_failure(const Scenario&, const RealTrial&,
                                                     const std::function<bool(const Failure&)>& is_wanted);
bool is_valid_scenario_text(const std::string&);

struct ShrinkPlan {
  ShrinkPasses first{};       ///< run once
  ShrinkPasses each_round{};  ///< repeated until nothing changes
  ShrinkPasses when_stuck{};  ///< then run with other seeds; after a success the rounds resume
  ShrinkPasses last{};
  /// Optional checks, before and after its run, that a candidate might fail even without the bug.
  bool (*forbids)(const ShrinkDriver&, const Scenario& candidate) = nullptr;
  bool (*has_other_cause)(const ShrinkDriver&, const ObservedFailure& candidate) = nullptr;
  /// Optional: whether simpler forms of this scenario must be allowed to have more events.
  bool (*may_grow)(const Scenario& original) = nullptr;
};

/// Which candidates are worth a run.
struct ShrinkEffort {
  std::uint64_t other_seeds = 0;  ///< for a candidate, once the search is stuck
  std::uint64_t early_seeds = 0;  ///< for the most valuable candidates, even before that
  Duration resolution{};          ///< shorter durations are not shortened
  int run_fraction = 1;           ///< idle time is removed if it is at least `until` divided by this
  std::vector<int> idle_tenths;   ///< how much of an idle period to remove, in the order of the attempts
};

class ShrinkDriver {
 public:
  using Change = std::function<void(Scenario&)>;

  ShrinkDriver(const TargetDescription&, const Scenario&, const Failure&, ShrinkOptions);

  /// Executes the whole plan, as shrink() describes.
  Shrunk run();
  /// Runs the best scenario regardless of the limits, and returns whether it fails. Must precede the first attempt.
  bool confirm();
  void apply(const ShrinkPasses&, std::uint64_t seeds_if_stuck = 0);
  Shrunk result() const;

  // ---- for passes

  /// Tries the changed scenario with its own seed, then with `other_seeds` more. Returns whether it became the best
  /// one, which invalidates references into best().
  bool attempt(const Change&, std::uint64_t other_seeds = 0, std::uint64_t most_events = ~std::uint64_t{0});
  /// Runs a control, regardless of the limits. Returns whether it ended without a failure.
  bool passes(const Scenario&);
  /// Returns to an earlier value of best_run().
  void restore(ObservedFailure earlier) { best_ = std::move(earlier); }
  bool is_over() const;
  /// Makes is_over() true once consecutive rejected candidates have cost so much. std::nullopt lifts the limit.
  void limit_rejections(std::optional<std::uint64_t> cost) { rejection_budget_ = rejection_limit_ = cost; }
  /// A deterministic estimate of the CPU time of the best run, in events and syscalls.
  std::uint64_t cost_of_run() const;
  std::chrono::milliseconds time_limit() const { return options_.time; }
  /// Sets whether RealTrial::suspected counts as failing. The pass must leave a best run that really fails.
  void accept_suspected(bool accepts) { accepts_suspected_ = accepts; }
  /// Makes the result say that it could be smaller.
  void note_unfinished() { has_given_up_ = true; }
  /// From now on, only ShrinkOptions::stop prevents an attempt.
  void ignore_limits(bool ignores = true) { ignores_limits_ = ignores; }

  const ObservedFailure& original() const { return original_; }
  const ObservedFailure& best_run() const { return best_; }
  const Scenario& best() const { return best_.scenario; }
  const RealCourse& course() const { return best_.trial.course; }
  Time failed_at() const { return best_.failed_at; }
  std::uint64_t events() const { return best_.trial.events; }

  const ShrinkEffort& effort() const { return effort_; }
  /// ShrinkEffort::other_seeds during ShrinkPlan::when_stuck, otherwise 0.
  std::uint64_t seeds_if_stuck() const { return seeds_if_stuck_; }
  std::uint64_t early_seeds() const { return effort_.early_seeds + seeds_if_stuck_; }
  /// Whether runs are short and cannot crash. A pass may then run best() itself to inspect its trace.
  bool runs_in_process() const;
  std::uint64_t rejections_in_a_row() const { return rejections_in_a_row_; }
  std::uint64_t events_of_all_runs() const { return events_of_all_runs_; }

 private:
  using Clock = std::chrono::steady_clock;

  bool is_stopped() const { return options_.stop != nullptr && *options_.stop; }
  bool is_late() const {
    return !ignores_limits_ && trials_ > options_.least_trials && Clock::now() - began_ > options_.time;
  }
  void until_unchanged(const std::function<void()>& round);
  bool has_reached_limit() const;
  void confirm_result();
  std::optional<ObservedFailure> find_failure(const Scenario&, const RealTrial&) const;
  Scenario with_other_seed(Scenario candidate, std::uint64_t number) const;
  std::set<Time> branch_points(const Scenario& candidate) const;
  enum class Start : std::uint8_t { Boot, Snapshot };
  std::optional<RealTrial> execute(const Scenario&, Start, bool may_be_late);
  TrialOptions trial_options() const;
  std::optional<ObservedFailure> run_candidate(const Scenario&);
  void keep(ObservedFailure);

  const TargetDescription& target_;
  const ShrinkPlan plan_;
  const ShrinkEffort effort_;
  const ShrinkOptions options_;
  const Clock::time_point began_ = Clock::now();
  ObservedFailure original_, best_;
  std::set<std::pair<std::size_t, std::uint64_t>>
      rejected_;  // the hash of a candidate's JSON, and the number of its seed
  std::uint64_t trials_ = 0, seeds_if_stuck_ = 0, rejections_in_a_row_ = 0, events_of_all_runs_ = 0;
  SecondRun second_run_ = SecondRun::NotTried;
  bool ignores_limits_ = false, is_finished_ = false, has_given_up_ = false, accepts_suspected_ = false;
  std::optional<std::uint64_t> rejection_limit_, rejection_budget_;
  std::shared_ptr<snapshots::TrialRunner> runner_;  // null without snapshots
  std::uint64_t mismatches_ = 0;
};

/// Runs a scenario in a worker, so that it may crash or hang. Returns nothing if `goes_on` has ended the run.
std::optional<RealTrial> try_isolated(const TargetDescription&, const Scenario&, const TrialOptions&,
                                      const std::function<bool()>& goes_on);

}  // namespace faultline
