#include "faults/search/campaign.hpp"

#include <algorithm>
#include <stdexcept>

#include "check/program_lacks_memory.hpp"
#include "faults/plan/continuation.hpp"
#include "faults/plan/spared.hpp"
#include "faults/search/known_failures.hpp"
#include "faults/search/planner.hpp"
#include "faults/snapshots/cache.hpp"
#include "faults/summary/call_actions.hpp"
#include "faults/target.hpp"
#include "faults/workers/ended_worker.hpp"
#include "faults/workers/real_trial.hpp"
#include "sim/core/codec.hpp"
#include "sim/engine/machine_cannot_start.hpp"

namespace faultline {
namespace {
using RealClock = std::chrono::steady_clock;

constexpr std::ptrdiff_t most_causes = 20;  // for each code or reason, because programs can make ever new ones

/// The answer of a worker.
struct RunOutcome {
  std::vector<Failure> failures;
  std::uint64_t judged = 0, digest = 0, events = 0, messages = 0;
  TriedByRun tried{};
  RunFeedback feedback{};
  bool is_cut = false;
  std::optional<OpenResult> open{};
  std::vector<std::string> gaps{}, host_files{};
  ServersInRun servers{};
  bool needs_full_run = false;
  SnapshotUsage snapshots{};
  std::vector<KilledLoop> killed_loops{};
  bool has_stalled = false, has_served = false;
  std::string unchecked{};
};

PlannedRun planned_run_in(std::string_view bytes) {
  auto task = codec::decode<PlannedRun>(bytes);
  if (!task) throw std::logic_error("a worker received an invalid task");
  return *std::move(task);
}

TrialOptions options_of_run(const FuzzTarget& target, const std::vector<std::string>& properties,
                            const Scenario& scenario) {
  TrialOptions options = trial_options_for(describe_target(target));
  options.properties = properties;
  options.tried = true;
  if (target.scenario) options.own_plan = target.scenario->faults;
  if (target.scenario && scenario.until > target.scenario->until)  // a longer run may have more events
    options.most_events *= static_cast<std::uint64_t>(
        1 + scenario.until.time_since_epoch() / std::max(target.scenario->until.time_since_epoch(), Duration(1000)));
  return options;
}

std::string work(const FuzzTarget& target, const PlannedRun& planned, const Scenario& scenario, TrialOptions options) {
  auto [trial, feedback] = describe_target(target).observe(target, planned, scenario, std::move(options));
  if (!trial.failures.empty()) {  // its mutations would mostly fail in the same way
    feedback.survey.sightings.clear();
    feedback.states.features.clear();
  }
  RunOutcome outcome{trial.failures, trial.judged, trial.digest, trial.counts.events, trial.counts.sent};
  outcome.tried = std::move(trial.tried);
  outcome.needs_full_run = trial.needs_full_run;
  outcome.feedback = std::move(feedback);
  outcome.open = trial.open ? trial.open : trial.why_idle;
  outcome.servers = trial.servers;
  outcome.gaps = std::move(trial.gaps);
  outcome.killed_loops = std::move(trial.killed_loops);
  outcome.unchecked = std::move(trial.unchecked);
  outcome.has_served = !trial.has_stalled && trial.counts.indications > 0;
  outcome.has_stalled = trial.has_stalled && trial.failures.empty();
  if (outcome.open || !trial.failures.empty()) outcome.host_files = std::move(trial.host_files);
  outcome.is_cut = trial.is_cut && trial.failures.empty();
  return codec::encode(outcome);
}

/// The planner marks each time at which it branches with a reseed. It learns the first one from the first run.
snapshots::Job campaign_job(const FuzzTarget& target, const std::vector<std::string>& properties) {
  const auto prepare = [&target](std::string_view task) {
    const Recipe recipe = planned_run_in(task).recipe;
    snapshots::PreparedRun run{.scenario = target.make(recipe), .takes_suggestions = !recipe.activity};
    for (const ScenarioReseed& reseed : run.scenario.reseeds) run.branch_points.insert(reseed.at);
    run.options = options_of_run(target, {}, run.scenario).most_events;
    return run;
  };
  const auto execute = [&target, properties](snapshots::ActiveRun& run) {
    PlannedRun planned = planned_run_in(run.task);
    run.on_new_task = [&] { planned = planned_run_in(run.task); };
    TrialOptions options = options_of_run(target, properties, run.scenario);
    options.between_events = run.between_events;
    options.suggest_snapshot = run.suggest_snapshot;
    return work(target, planned, run.scenario, std::move(options));
  };
  return {prepare, execute};
}

class Campaign {
 public:
  Campaign(const FuzzOptions& options, WorkerPool& workers)
      : options_(options),
        target_(describe_target(options)),
        planner_(options),
        workers_(workers) {}

  FuzzReport run() {
    while (!is_over()) {
      while (may_give()) {
        workers_.give(given_, codec::encode(planner_.plan(given_)));
        ++given_;
      }
      for (Answer& answer : wait_for_answers()) take(std::move(answer));
      for (auto next = answers_.find(report_.runs); next != answers_.end() && !found_enough();
           next = answers_.find(report_.runs)) {
        count(next->second.answer, next->second.outcome, next->second.known);
        answers_.erase(next);
      }
      report_progress();
    }
    report_.seconds = elapsed();
    report_.interrupted = is_stopped();
    report_.has_overdue_run = !found_enough() && report_.runs < most_runs() && report_.seconds > 2 * last_counted_at_;
    if (target_.why_missed != nullptr && report_.bugs.empty() && report_.known.empty())
      report_.missed_servers = target_.why_missed(first_servers_, was_server_hit_);
    return report_;
  }

 private:
  struct Result {
    Answer answer;
    RunOutcome outcome{};           ///< without the known failures
    std::set<std::string> known{};  ///< their files
  };

  double elapsed() const { return std::chrono::duration<double>(RealClock::now() - began_).count(); }
  bool is_stopped() const { return options_.stop && *options_.stop; }
  bool is_late() const {
    const auto spent = RealClock::now() - began_;
    const TriedCalls& tried = report_.tried.calls;
    const bool has_untried_calls = options_.least_runs > 0 && spent < longest_default_call_search &&
                                   (tried.pairs_left > 0 || report_.runs < runs_to_try_all_pairs(tried));
    if (options_.time_with_failure && !report_.bugs.empty() && spent >= *options_.time_with_failure) return true;
    return options_.time && report_.runs >= options_.least_runs && !has_untried_calls && spent >= *options_.time;
  }
  bool found_enough() const {
    const bool awaits_race = report_.runs < end_of_race_episodes_ && std::ranges::all_of(report_.bugs, &Bug::has_stop);
    return !options_.keep_going && ((!report_.bugs.empty() && !awaits_race) || report_.without_memory > 0);
  }
  std::uint64_t most_runs() const { return options_.runs + (options_.storms_are_extra ? report_.storms : 0); }
  bool is_over() const { return found_enough() || is_stopped() || is_late() || report_.runs == most_runs(); }
  bool may_give() const {
    return given_ < most_runs() && !is_late() && planner_.may_plan(given_) && workers_.wants_more();
  }

  /// Before it passes on the error of a worker, FuzzOptions::progress gets the results so far, marked as interrupted.
  std::vector<Answer> wait_for_answers() {
    try {
      return workers_.wait(std::chrono::milliseconds(100));
    } catch (const std::runtime_error&) {
      report_.seconds = elapsed();
      report_.interrupted = true;
      if (options_.progress) options_.progress(report_);
      throw;
    }
  }

  PlannedRun planned(std::uint64_t run) {
    PlannedRun task = planner_.plan(run);
    task.recipe.in_full = in_full_.contains(run);
    return task;
  }
  bool lacks_memory(const Answer& answer) const {
    return is_refused_by_system(answer) || (answer.has_passed_limit && !options_.judges_memory);
  }

  /// Keeps a worker's answer until its turn, or repeats the run if its early finish has left a question open.
  void take(Answer answer) {
    const std::uint64_t run = answer.id;
    RunOutcome outcome;
    if (answer.how == Answer::How::Done) outcome = codec::decode<RunOutcome>(answer.text).value();
    else if (!lacks_memory(answer) && target_.uses_host_processes) outcome.open = open_result_of(answer);
    else if (!lacks_memory(answer)) outcome = {.failures = {failure_of(answer)}, .judged = 1};
    auto known = remove_known_failures(outcome.failures, outcome.tried, options_.known);
    if (outcome.needs_full_run && outcome.failures.empty()) {
      in_full_.insert(run);
      workers_.give(run, codec::encode(planned(run)));
    } else {
      answers_.emplace(run, Result{std::move(answer), std::move(outcome), std::move(known)});
    }
  }

  /// Adds the outcome of the next run to the report.
  void count(const Answer& answer, const RunOutcome& outcome, const std::set<std::string>& known) {
    const auto run = report_.runs++;
    last_counted_at_ = elapsed();
    if (run == 0) report_.first_run_seconds = last_counted_at_;
    if (answer.how == Answer::How::Done) {
      report_.tried.add(outcome.tried);
      report_.snapshots.add(outcome.snapshots);
    } else if (lacks_memory(answer)) {
      if (report_.without_memory++ == 0)
        report_.lack_of_memory = "in run " + std::to_string(run + 1) + ", " + answer.text +
                                 (answer.has_passed_limit ? how_to_judge_memory : "");
    }
    for (const std::string& file : known) ++report_.known[file];
    report_.only_known += !known.empty() && outcome.failures.empty();
    report_.events += outcome.events;
    report_.messages += outcome.messages;
    report_.judged += outcome.judged;
    const bool is_explained =
        outcome.open || !known.empty() || (target_.uses_host_processes && !outcome.failures.empty());
    report_.idle += outcome.judged == 0 && answer.how == Answer::How::Done && !is_explained;
    report_.cut += outcome.is_cut && outcome.judged > 0 && !outcome.open;
    report_.digest = mix(report_.digest + draw_step) ^ outcome.digest;
    if (!outcome.failures.empty()) add(outcome, run);
    if (outcome.open) add_open(outcome, run);
    report_.stalled += outcome.has_stalled;
    report_.served += outcome.has_served;
    if (report_.unchecked.empty()) report_.unchecked = outcome.unchecked;
    constexpr std::uint64_t first_runs = 10;  // preemption slows all runs down, which a rare loop is not worth
    if (run < first_runs && report_.killed_loops.empty() && !outcome.killed_loops.empty()) {
      report_.killed_loops = outcome.killed_loops;
      report_.recipe_of_killed_loops = planned(run).recipe;
    }
    for (const std::string& gap : outcome.gaps) ++report_.gaps[gap];
    for (const auto& [role, was_taken] : outcome.servers.roles) report_.roles[role] += was_taken ? 1 : 0;
    if (run == 0) first_servers_ = outcome.servers;
    was_server_hit_ = was_server_hit_ || outcome.servers.were_hit;
    report_.storms += planner_.is_next_storm() ? 1 : 0;
    report_.repeated_in_full += in_full_.erase(run);
    planner_.learn(outcome.feedback);
    report_.features = planner_.count_features();
    report_.tried.calls.syscalls = planner_.tried_syscalls();
    report_.tried.calls.pairs_left = planner_.count_call_pairs_left();
  }
  /// Data loss at a restart is common, and must not hide a race with the same symptom. Nor may the loss after one
  /// failed syscall hide that after another.
  void add(const RunOutcome& outcome, std::uint64_t run) {
    const Failure& failure = outcome.failures.front();
    auto& bugs = report_.bugs;
    const bool has_stop = target_.find_stop != nullptr && target_.find_stop(outcome.tried);
    const auto is_alike = [&](const Bug& bug) { return bug.failure.is_like(failure) && bug.has_stop == has_stop; };
    const bool has_room = std::ranges::count_if(bugs, is_alike) < most_causes;
    const std::string syscall = failure.cause.empty() ? outcome.tried.failed_syscall : "";
    const auto has_cause = [&](const Bug& bug) {
      return bug.failure.has_signature_of(failure) && bug.failed_syscall == syscall;
    };
    const auto same =
        std::ranges::find_if(bugs, [&](const Bug& bug) { return is_alike(bug) && (!has_room || has_cause(bug)); });
    if (same != bugs.end()) return void(++same->times);
    if (bugs.empty() && has_stop && outcome.feedback.restart_hides_races)
      end_of_race_episodes_ = planner_.plan_race_episodes();
    bugs.push_back(
        {failure, planned(run).recipe, run + 1, 1, elapsed(), outcome.digest, outcome.host_files, has_stop, syscall});
  }
  void add_open(const RunOutcome& outcome, std::uint64_t run) {
    OpenResult result = *outcome.open;
    if (run == 0 && result.why == OpenResult::Why::CannotStart) throw MachineCannotStart(result.text);
    const auto has_reason = [&](const OpenRuns& open) { return open.result.why == result.why; };
    const auto is_same = [&](const OpenRuns& open) { return has_reason(open) && open.result.cause == result.cause; };
    if (std::ranges::none_of(report_.open, is_same) && std::ranges::count_if(report_.open, has_reason) >= most_causes) {
      result.cause = "various causes";
      result.text = "one of various other causes: " + result.text;
    }
    if (const auto same = std::ranges::find_if(report_.open, is_same); same != report_.open.end()) ++same->times;
    else report_.open.push_back({result, planned(run).recipe, run + 1, 1, outcome.host_files});
  }
  void report_progress() {
    if (!options_.progress || RealClock::now() - last_progress_ < std::chrono::milliseconds(200)) return;
    last_progress_ = RealClock::now();
    report_.seconds = elapsed();
    options_.progress(report_);
  }

  const FuzzOptions& options_;
  const RealClock::time_point began_ = RealClock::now();
  RealClock::time_point last_progress_ = began_;
  double last_counted_at_ = 0;  // in seconds since `began_`
  const TargetDescription& target_;
  SearchPlanner planner_;
  WorkerPool& workers_;
  std::uint64_t given_ = 0;                  // the number of runs that were given to workers
  std::uint64_t end_of_race_episodes_ = 0;   // until this run, data loss at a restart does not end the campaign
  std::set<std::uint64_t> in_full_;          // the uncounted runs that were repeated
  std::map<std::uint64_t, Result> answers_;  // by run; they wait for the answer of an earlier run
  FuzzReport report_;
  ServersInRun first_servers_;
  bool was_server_hit_ = false;
};

}  // namespace

Scenario FuzzTarget::make(const Recipe& recipe) const {
  Scenario s = describe_target(*this).generate(*this, recipe);
  if (from) s = continuation_of(*scenario, *from, s);
  if (recipe.in_full) s.finish_from.reset();
  if (!custom || custom->spared.empty()) return s;
  return without_crashes_of(custom->spared, std::move(s), scenario ? scenario->faults : std::vector<Fault>{});
}

Workers::Work work_of(const FuzzTarget& target, std::vector<std::string> properties) {
  return [&target, properties = std::move(properties)](std::string_view task) {
    const PlannedRun planned = planned_run_in(task);
    const Scenario scenario = target.make(planned.recipe);
    return work(target, planned, scenario, options_of_run(target, properties, scenario));
  };
}

/// Only the first run with each failure is reported, so only that one is confirmed from the start.
Workers::Work work_with_snapshots(const FuzzTarget& target, std::vector<std::string> properties, std::uint64_t memory) {
  if (!describe_target(target).can_branch) return work_of(target, std::move(properties));
  const auto cache = std::make_shared<snapshots::Cache>(campaign_job(target, properties), memory);
  return [cache, confirmed = std::set<std::string>()](std::string_view task) mutable {
    const auto has_new_failure = [&](const std::string& result) {
      const std::size_t before = confirmed.size();
      const RunOutcome of_branch = codec::decode<RunOutcome>(result).value();
      for (const Failure& f : of_branch.failures) confirmed.insert(name_of(f) + f.code + f.cause);
      return confirmed.size() > before;
    };
    RunOutcome outcome = codec::decode<RunOutcome>(cache->run(task, has_new_failure)).value();
    // The files of snapshots may have filled the host's disk.
    using enum OpenResult::Why;
    if (outcome.open && (outcome.open->why == NotJudged || outcome.open->why == CannotStart) && cache->drop_snapshots())
      outcome = codec::decode<RunOutcome>(cache->run_from_start(task)).value();
    outcome.snapshots = cache->take_usage();
    return codec::encode(outcome);
  };
}

bool is_vacuous(const FuzzReport& report) {
  // Of the built-in algorithms, a store that needs all its processes stalls most: less often than it serves.
  constexpr std::uint64_t most_stalled_per_served = 3;
  std::uint64_t showing_little = report.idle + report.cut + report.only_known;
  for (const OpenRuns& open : report.open) showing_little += open.times;
  return showing_little == report.runs || !report.unchecked.empty() ||
         report.stalled > most_stalled_per_served * report.served;
}

FuzzReport fuzz(const FuzzTarget& target, const FuzzOptions& given) {
  const FuzzOptions options = options_for_target(given, target);
  Workers own(options.jobs, work_with_snapshots(target, options.properties, options.snapshot_memory), options.limits);
  return fuzz(options, own);
}
FuzzReport fuzz(const FuzzOptions& options, WorkerPool& workers) { return Campaign(options, workers).run(); }

}  // namespace faultline
