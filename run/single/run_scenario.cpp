#include "run/single/run_scenario.hpp"

#include <algorithm>
#include <chrono>

#include "check/judge/downgrades.hpp"
#include "check/judge/judged_run.hpp"
#include "check/judge/missed_plan.hpp"
#include "check/machines/machine_history.hpp"
#include "check/measure/machine_operations.hpp"
#include "check/measure/recorder.hpp"
#include "run/console/usage.hpp"
#include "run/load/machine_inputs.hpp"
#include "run/single/costly_defaults.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/live_names.hpp"
#include "sim/engine/machine_cannot_start.hpp"
#include "sim/fault/fault.hpp"

namespace faultline {
namespace {

bool wants_measurements(const ScenarioRunOptions& options, const Scenario& scenario) {
  return options.measure || !scenario.expect.limits.empty();
}

/// What `check` says about a missing program is shorter than the error of the machine, and it has advice.
std::string why_start_failed(const Loaded& loaded, const std::string& error) {
  const std::vector<Problem> missing = find_missing_inputs(loaded);
  const std::string file = file_name(loaded.file) + ": ";
  return missing.empty() ? file + error : file + missing.front().pointer + ": " + missing.front().message;
}

/// Passes records on to other sinks, and measures the run for the report.
class RunWatcher final : public Sink, public Observer {
 public:
  RunWatcher(const ScenarioRunOptions& options, const Scenario& scenario, const Deployment& deployment,
             RunResult& result)
      : sinks_(options.sinks),
        result_(result),
        until_(options.stop_at.value_or(scenario.until)) {
    if (!wants_measurements(options, scenario)) return;
    recorder_.emplace(scenario, deployment);
    message_names_.emplace();
    probe_ = system_of(scenario).make_probe(scenario);
  }

  void watch(const Simulator& run) {
    names_.watch(&run);
    if (recorder_) recorder_->watch(run);
    if (probe_) probe_->watch(run);
  }
  void add(const Record& r) override {
    if (recorder_) {
      recorder_->add(r);
      if (r.kind == Kind::Send) count(r);
    }
    if (probe_) probe_->add(r);
    if (r.kind == Kind::Unreadable) ++result_.unreadable[std::string(r.body)];
    for (Sink* sink : sinks_) sink->add(r);
  }
  void observe(const Observation& o) override {
    if (recorder_) recorder_->observe(o);
    if (probe_) probe_->observe(o);
  }
  void observe_call(const CallEvent& call) override {
    for (Sink* sink : sinks_)
      if (auto* observer = dynamic_cast<Observer*>(sink)) observer->observe_call(call);
  }
  void observe_stack(const StackEvent& stack) override {
    for (Sink* sink : sinks_)
      if (auto* observer = dynamic_cast<Observer*>(sink)) observer->observe_stack(stack);
  }

  /// The operations of machines have no records, and are known only to their checker.
  void see(const Judge& judge) {
    const MachineHistory* const machines = judge.machine_history();
    if (!machines) return;
    result_.history_explanation = machines->explanation;
    if (recorder_) of_machines_ = operations_of_machines(*judge.history(), *machines);
  }

  /// Stores the measurements in the result, if the run was measured. Call this after the run.
  void finish(const JudgedRun& run) {
    if (!recorder_) return;
    result_.machines = probe_->machines();
    result_.longest_queue = probe_->longest_queue();
    result_.traffic = traffic();
    result_.measured = recorder_->finish();
    if (!of_machines_.operations.empty()) add_operations_of_machines(run, *result_.measured);
    result_.measured->never_made = run.counts.overdue;
    for (std::size_t line = 0; line < run.faults.size(); ++line)
      if (run.faults[line].began && run.faults[line].effects == 0) result_.measured->idle_faults.push_back(line);
  }

 private:
  /// A run in which nothing is left to happen ends early, but an open operation would stay open.
  void add_operations_of_machines(const JudgedRun& run, Measurements& m) {
    m.kinds = std::move(of_machines_.kinds);
    m.operations = std::move(of_machines_.operations);
    const bool is_waiting = std::ranges::count(m.operations, OperationResult::Open, &ClientOperation::result) > 0;
    if (is_waiting && run.ended == EndReason::Quiescent) m.end = until_;
    for (const ClientOperation& o : m.operations)  // a slow step may end after the run
      m.end = std::max(m.end, o.result == OperationResult::Open ? o.due : o.ended);
  }

  std::vector<Traffic> traffic() const {
    const auto name = [this](std::uint32_t type) {
      const std::string known = names_.type_name(type);
      return known.empty() ? "type " + std::to_string(type) : known;
    };
    std::vector<Traffic> all;
    for (const Row& row : rows_)
      all.push_back({places_.at(row.path), name(row.type), name(row.message), row.sent, row.bytes});
    // Instances share a place, so their rows become one.
    const auto key = [](const Traffic& t) { return std::tie(t.module, t.type, t.message); };
    std::sort(all.begin(), all.end(), [&](auto& a, auto& b) { return key(a) < key(b); });
    std::vector<Traffic> sums;
    for (Traffic& t : all) {
      if (!sums.empty() && key(sums.back()) == key(t)) sums.back().sent += t.sent, sums.back().bytes += t.bytes;
      else sums.push_back(std::move(t));
    }
    std::stable_sort(sums.begin(), sums.end(), [](auto& a, auto& b) { return a.sent > b.sent; });
    return sums;
  }

  struct Row {
    std::string path;
    std::uint32_t type, message;
    std::uint64_t sent = 0, bytes = 0;
  };
  void count(const Record& r) {
    Row& row = row_of(r, message_names_->innermost(r.type, r.body).type);
    ++row.sent;
    row.bytes += r.body.size();
  }
  /// A run has few kinds of messages, and the next message is mostly of the same kind as the last one.
  Row& row_of(const Record& r, std::uint32_t message) {
    auto is = [&](const Row& row) { return row.type == r.type && row.message == message && row.path == r.path; };
    if (last_ < rows_.size() && is(rows_[last_])) return rows_[last_];
    if (rows_.size() > 64) {  // many instances: look the row up
      auto [at, is_new] = by_key_.try_emplace({r.type, message, std::string(r.path)}, rows_.size());
      if (is_new) add_row(r, message);
      return rows_[last_ = at->second];
    }
    last_ = static_cast<std::size_t>(std::find_if(rows_.begin(), rows_.end(), is) - rows_.begin());
    if (last_ == rows_.size()) {
      by_key_.emplace(std::tuple(r.type, message, std::string(r.path)), last_);
      add_row(r, message);
    }
    return rows_[last_];
  }
  /// The name of an instance is known only until it is retired.
  void add_row(const Record& r, std::uint32_t message) {
    rows_.push_back({.path = std::string(r.path), .type = r.type, .message = message});
    auto& place = places_[rows_.back().path];
    if (place.empty()) place = names_.place(r.path);
  }

  const std::vector<Sink*>& sinks_;
  RunResult& result_;
  const Time until_;
  OperationsOfMachines of_machines_;
  std::optional<RunRecorder> recorder_;
  std::optional<MessageNames> message_names_;
  std::unique_ptr<RunProbe> probe_;
  LiveNames names_;
  std::vector<Row> rows_;
  std::map<std::string, std::string> places_;  // by path
  std::map<std::tuple<std::uint32_t, std::uint32_t, std::string>, std::size_t> by_key_;
  std::size_t last_ = 0;
};

/// A run that failed violates the property FAILURE.
void add_failure(RunResult& result) {
  if (result.ended != EndReason::Failed) return;
  result.findings.push_back({.check = "FAILURE",
                             .kind = PropertyKind::Safety,
                             .verdict = Verdict::Violated,
                             .judged = 1,
                             .text = result.failure,
                             .cause = name_of(result.failure_code)});
}

/// Fills in the results of the run, and compares them with what the scenario expects.
void conclude(JudgedRun run, const Scenario& scenario, RunResult& result) {
  require_plan_to_happen(scenario, run);
  static_cast<JudgedRun&>(result) = std::move(run);
  add_failure(result);
  judge_against(scenario.expect, result);
}

class Stopwatch {
 public:
  /// Real time since this was made.
  double seconds() const { return std::chrono::duration<double>(std::chrono::steady_clock::now() - began_).count(); }

 private:
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
};

/// The watcher and the options outlive the run.
JudgedRunOptions judging_options(const ScenarioRunOptions& options, const Scenario& scenario, RunWatcher& watcher) {
  JudgedRunOptions judging;
  if (wants_measurements(options, scenario) || !options.sinks.empty()) judging.sink = &watcher;
  judging.between_events = options.between_events;
  judging.stop = options.stop;
  judging.most_events = options.most_events;
  judging.after = [&](const Judge& judge) {
    watcher.see(judge);
    if (options.after) options.after(judge);
  };
  judging.before = [&](const Simulator& run) {
    watcher.watch(run);
    if (options.before) options.before(run);
  };
  return judging;
}

}  // namespace

RunResult run_scenario(const Loaded& loaded, const ScenarioRunOptions& options) {
  const Stopwatch watch;
  RunResult result;
  result.seed = options.seed;
  Scenario with_seed = loaded.scenario;
  with_seed.seed = options.seed;
  const Scenario& scenario = options.amendable ? *options.amendable : with_seed;
  result.machine_names = MachineNames(scenario);

  RunWatcher watcher(options, scenario, loaded.deployment, result);
  const JudgedRunOptions judging = judging_options(options, scenario, watcher);
  JudgedRun run = options.stop_at ? judged_run_up_to(*options.stop_at, scenario, loaded.deployment, judging)
                                  : judged_run(scenario, loaded.deployment, judging);
  if (is_failed_start(run.failure_code)) throw MachineCannotStart(why_start_failed(loaded, run.failure));
  if (options.stop_at && run.ended != EndReason::Failed) {
    run.ended = EndReason::Interrupted;
    excuse_unfinished(run.findings);
  }
  watcher.finish(run);
  conclude(std::move(run), scenario, result);
  result.real_seconds = watch.seconds();
  if (options.explain && result.measured)
    result.costly_defaults = find_costly_defaults(scenario, loaded.deployment, result, options.stop);
  return result;
}

Replayed replay_run(const Loaded& loaded, std::vector<Recording> recordings, const ScenarioRunOptions& options) {
  const Stopwatch watch;
  Replayed replayed;
  RunResult& result = replayed.result;
  result.seed = options.seed;
  Scenario scenario = loaded.scenario;
  scenario.seed = options.seed;

  result.is_damaged = std::ranges::any_of(recordings, &Recording::is_damaged);
  RunWatcher watcher(options, scenario, loaded.deployment, result);
  JudgedReplay replay = judged_replay(scenario, loaded.deployment, std::move(recordings),
                                      judging_options(options, scenario, watcher), options.between);
  watcher.finish(replay.run);
  replayed.divergence = std::move(replay.divergence);
  if (!replayed.divergence) {
    replayed.schedule = std::move(replay.schedule);
    conclude(std::move(replay.run), scenario, result);
  }
  result.real_seconds = watch.seconds();
  return replayed;
}

void judge_against(const Expect& expect, RunResult& result) {
  result.verdict = verdict_of_run(result, result.is_damaged);
  result.surprises = surprises(expect, result.findings);
  if (result.ended == EndReason::Interrupted) {
    result.surprises.push_back("the run was interrupted");
  } else if (result.measured) {
    result.limits = judge_limits(expect.limits, *result.measured, result.counts.overdue);
    for (const LimitFinding& limit : result.limits)
      if (!limit.holds) result.surprises.push_back(limit.sentence());
  }
  if (result.is_damaged && result.verdict != Verdict::Violated) result.surprises.push_back("a recording is damaged");
  result.expected = result.surprises.empty();
}

Unanswered unanswered(const RunResult& result) {
  Unanswered all;
  if (!result.measured) return all;
  for (const ClientOperation& o : result.measured->operations) {
    if (o.result != OperationResult::Open || !o.is_awaited) continue;
    if (all.requests++ == 0 || o.due < all.since) all.since = o.due;
  }
  return all;
}

int exit_code(const RunResult& result) {
  if (result.expected) return as_expected;
  const bool misses_limit = !std::ranges::all_of(result.limits, &LimitFinding::holds);
  return result.verdict == Verdict::Inconclusive && !misses_limit ? open_question : not_expected;
}

}  // namespace faultline
