#include "check/judge/judged_run.hpp"

#include <algorithm>
#include <utility>

#include "check/assumptions.hpp"
#include "check/forgetful.hpp"
#include "check/judge/control_run.hpp"
#include "check/judge/downgrades.hpp"
#include "check/judge/marks_of_machines.hpp"
#include "check/judge/unasked_properties.hpp"
#include "sim/fault/fault.hpp"
#include "sim/process/handler_call.hpp"
#include "sim/recording/scheduled.hpp"

namespace faultline {

JudgedRun::JudgedRun() = default;
JudgedRun::JudgedRun(const JudgedRun&) = default;
JudgedRun::JudgedRun(JudgedRun&&) noexcept = default;
JudgedRun& JudgedRun::operator=(const JudgedRun&) = default;
JudgedRun& JudgedRun::operator=(JudgedRun&&) noexcept = default;
JudgedRun::~JudgedRun() = default;

namespace {

/// Collects the results of a run that has ended, and judges it.
template <class Run>
JudgedRun judge_ended(const Run& run, const Scenario& scenario, const Deployment& deployment, Judge& judge,
                      const JudgedRunOptions& options) {
  JudgedRun result;
  result.ended = *run.ended();
  result.failure = run.failure();
  result.failure_code = run.failure_code();
  result.counts = run.counts();
  result.facts = run.facts();
  result.digest = run.digest();
  result.marks = judge.marks();
  result.fault_effects = run.fault_effects();
  if (options.plan) {
    result.faults = run.faults();
    result.plan = run.resolved();
  }
  const std::vector<const Simulator*> parts = parts_of(run);  // one for all processes, or one for each
  judge.show_restarted(
      [&](ProcessId p) -> const Process& { return parts[parts.size() > 1 ? index(p) : 0]->process(p); }, result.facts);
  result.facts.without_faults = control_on_demand(scenario, deployment, options, result);
  result.findings = judge.finish(result.facts);
  result.facts.without_faults = nullptr;
  const bool is_complete = result.ended == EndReason::Until || result.ended == EndReason::Quiescent;
  if (!is_complete) excuse_unfinished(result.findings);
  return result;
}

template <class Run> void interrupt_if(const std::atomic<bool>* stop, Run& run) {
  if (stop && stop->load(std::memory_order_relaxed)) run.interrupt();
}

template <class Run> void finish_event(Run& run, std::uint64_t events, const JudgedRunOptions& options) {
  if (options.heartbeat && events % events_per_heartbeat == 0) options.heartbeat();
  interrupt_if(options.stop, run);
}

/// Does a second run do the same as the first? A program of another language may not, and a watch of the handlers knows
/// only the crashes of the first run.
bool is_repeatable(const Deployment& deployment) {
  for (const auto& stack : deployment.stacks())
    for (const auto& [_, layer] : stack->layers())
      if (layer.algorithm->runs_program) return false;
  return !handler_watch;
}

/// Makes the findings of all checkers that may forget inconclusive. `why` says why no second run has decided them.
void doubt_forgetful_checkers(JudgedRun& run, std::string_view why) {
  apply_downgrades(DowngradeStage::Rerun, run.findings, {.why_no_rerun = why, .facts = &run.facts});
}

/// Calls `run` with a judge whose checkers may forget. If they have forgotten too much, the findings come from a second
/// call with a judge that forgets nothing. The sink and the callbacks of the options see only the first run.
template <class Run>
JudgedRun with_judge(const Scenario& s, const Deployment& deployment, const JudgedRunOptions& options, const Run& run) {
  Judge judge(deployment, s.processes.count, options.depth);
  if (is_repeatable(deployment)) judge.allow_forgetting();
  JudgedRun result = run(judge, options);
  if (!judge.has_forgotten_too_much()) return result;
  if (result.ended == EndReason::Interrupted) {
    doubt_forgetful_checkers(result, "the run was interrupted");
    return result;
  }
  JudgedRunOptions unseen = options;
  unseen.sink = nullptr;
  unseen.sent_types = nullptr;
  unseen.before = unseen.after_event = nullptr;
  unseen.after = nullptr;
  unseen.at_end = nullptr;
  unseen.between_events = nullptr;
  Judge exact(deployment, s.processes.count, options.depth);
  JudgedRun again = run(exact, unseen);
  if (again.ended == result.ended && again.digest == result.digest) result.findings = std::move(again.findings);
  else if (again.ended == EndReason::Interrupted) doubt_forgetful_checkers(result, "the run was interrupted");
  else doubt_forgetful_checkers(result, "a second run differed from the first, so the protocol is not deterministic");
  return result;
}

/// Can this finding change if the run goes on?
bool is_undecided(const Finding& f, GoOn go_on) {
  if (f.verdict == Verdict::Violated) return f.missing > 0;
  return go_on == GoOn::IfOpen && (f.reason == Reason::TooShort || f.needs_time);
}

/// How long a run is extended: ten times the time since its last disturbance, but at least 10 times and at most 50
/// times the patience of the judge.
Duration extension(const RunFacts& run) {
  constexpr Duration round = std::chrono::milliseconds(100);
  constexpr Duration year = std::chrono::hours(24 * 365);  // so that no product and no sum overflows
  const Duration since = std::min(run.end - run.last_disturbance, year);
  const Duration wait = std::clamp(patience(run), Duration(1), year / 5);
  const Time until = run.end + std::clamp(10 * since, 10 * wait, 50 * wait);
  return Time{(until.time_since_epoch() / round + 1) * round} - run.end;
}

/// Runs the same scenario again with an extension, and decides the findings that were undecided.
class Extension {
 public:
  Extension(const Scenario& s, Deployment deployment, const JudgedRunOptions& options, JudgedRun& run)
      : scenario_(s),
        deployment_(std::move(deployment)),
        options_(options),
        run_(run) {
    for (Finding& f : run.findings)
      if (is_undecided(f, options.go_on)) undecided_.push_back(&f);
  }

  void decide() {
    if (undecided_.empty()) return;
    const JudgedRun longer = run_until_decided();
    run_.went_on_until = longer.facts.end;
    for (Finding* f : undecided_) decide(*f, longer);
    // PROGRESS is a finding only while there is no progress.
    std::erase_if(run_.findings, [&](const Finding& f) { return is_late_progress(f) && !find_same(f, longer); });
  }

 private:
  static constexpr std::uint64_t cheap_events = 200'000;

  /// A costly run first gets a short extension, which is enough for the requests that were in flight at its end.
  JudgedRun run_until_decided() const {
    constexpr int most_times = 3;
    Duration beyond = extension(run_.facts);
    if (beyond > affordable() && std::ranges::count(undecided_, Verdict::Violated, &Finding::verdict) == 0) {
      JudgedRun brief = run_longer(affordable());
      if (std::ranges::all_of(undecided_, [&](const Finding* f) { return is_enough_for(*f, brief); })) return brief;
    }
    JudgedRun shorter = run_, longer = run_longer(beyond);
    for (int times = 1; times < most_times && is_catching_up(shorter, longer); ++times) {
      beyond *= 4;
      shorter = std::exchange(longer, run_longer(beyond));
    }
    return longer;
  }
  /// An open finding of a lower layer does not keep the run from being ok, so it is not worth a long extension.
  /// The cost: in a long run, a liveness violation of a lower layer may stay open.
  bool is_enough_for(const Finding& f, const JudgedRun& brief) const {
    const Finding* later = find_same(f, brief);
    if (later == nullptr || later->verdict == Verdict::Violated) return false;
    if (!f.module.empty() && !scenario_.expect.properties.contains(f.check)) return true;
    return later->verdict == Verdict::Ok && later->missing == 0;
  }
  /// As long as the run itself, or longer if that takes few events.
  Duration affordable() const {
    const auto times = static_cast<std::int64_t>(std::max<std::uint64_t>(1, cheap_events / (run_.counts.events + 1)));
    const Duration length = run_.facts.end.time_since_epoch();
    return length > Duration::max() / times ? Duration::max() : times * length;
  }
  JudgedRun run_longer(Duration beyond) const {
    return with_judge(scenario_, deployment_, options_,
                      [&](Judge& judge, const JudgedRunOptions& /*options*/) { return run_longer(beyond, judge); });
  }
  JudgedRun run_longer(Duration beyond, Judge& judge) const {
    constexpr std::uint64_t most = 5'000'000;
    const std::uint64_t events = run_.counts.events;
    judge.limit_search(0);  // the history of the clients has been judged
    const RunOptions how{.observer = &judge,
                         .layers = judge.wants_layers(),
                         .digest = false,
                         .most_events = events + std::clamp(20 * events, cheap_events, most),
                         .extension = beyond,
                         .clocks_run = options_.clocks_run,
                         .stop = options_.stop};
    return with_run(scenario_, deployment_, how, [&](auto& run) {
      for (std::uint64_t done = 1; run.step(); ++done) finish_event(run, done, options_);
      return judge_ended(run, scenario_, deployment_, judge, {.plan = false, .stop = options_.stop});
    });
  }
  /// The finding on the same property of the same module.
  static const Finding* find_same(const Finding& f, const JudgedRun& other) {
    const auto at = std::ranges::find_if(other.findings, [&](const Finding& o) {
      return o.module == f.module && o.port == f.port && o.check == f.check;
    });
    return at == other.findings.end() ? nullptr : &*at;
  }
  /// Are fewer things missing in the longer run than in the shorter one, but still some? Or has a checker asked for
  /// more time?
  bool is_catching_up(const JudgedRun& shorter, const JudgedRun& longer) const {
    return std::ranges::any_of(undecided_, [&](const Finding* f) {
      const Finding *earlier = find_same(*f, shorter), *later = find_same(*f, longer);
      if (!earlier || !later) return false;
      if (later->verdict == Verdict::Violated) return later->missing < earlier->missing;
      return longer.ended == EndReason::Until && later->needs_time;
    });
  }
  static bool is_late_progress(const Finding& f) { return f.reason == Reason::NoProgress && f.needs_time; }
  /// The longer run has reached its limit of events, or was interrupted.
  static void leave_undecided(Finding& f, const JudgedRun& longer) {
    apply_downgrades(DowngradeStage::Extension, {&f, 1}, {.extension = &longer});
  }
  void decide(Finding& f, const JudgedRun& longer) const {
    const Finding* later = find_same(f, longer);
    const bool is_complete = longer.ended == EndReason::Until || longer.ended == EndReason::Quiescent;
    if (is_late_progress(f)) {
      if (!later || later->reason == Reason::NoProgress) return;
    } else if (!is_complete || !later) return leave_undecided(f, longer);
    if (f.verdict == Verdict::Violated && later->verdict == Verdict::Violated) return;
    const auto missing = f.missing;
    const auto missing_since = f.missing_since;
    f = *later;
    f.missing = missing;
    f.missing_since = missing_since;
    if (f.record && *f.record >= run_.counts.records) f.record.reset();
  }

  const Scenario& scenario_;
  const Deployment deployment_;
  const JudgedRunOptions& options_;
  JudgedRun& run_;
  std::vector<Finding*> undecided_;
};

}  // namespace

void excuse_unfinished(std::vector<Finding>& findings) { apply_downgrades(DowngradeStage::EarlyEnd, findings, {}); }

namespace {

/// Judges a recorded run, and remembers when the outermost module indicated something for the last time.
class ReplayJudge final : public Observer {
 public:
  explicit ReplayJudge(Judge& judge) : judge_(judge) {}
  void observe(const Observation& o) override {
    judge_.observe(o);
    if (!o.request && !o.module->parent()) last_indication_ = o.at;
  }
  void observe_mark(const MarkObservation& o) override { judge_.observe_mark(o); }
  bool wants_states() const override { return judge_.wants_states(); }
  void observe_state(const StateObservation& o) override { judge_.observe_state(o); }
  void crash(ProcessId p, Time at) override { judge_.crash(p, at); }
  void restart(ProcessId p, Time at) override { judge_.restart(p, at); }

  bool was_serving_at_end(const RunFacts& run) const { return run.end - last_indication_ < patience(run); }

 private:
  Judge& judge_;
  Time last_indication_{};
};

/// Passes what a run observes to its judge, and also to its sink if that is an Observer.
class JudgeAndSink final : public Observer {
 public:
  JudgeAndSink(Observer& judge, Sink* sink) : judge_(judge), sink_(dynamic_cast<Observer*>(sink)) {}
  /// The observer to give to the run.
  Observer* observer() { return sink_ ? this : &judge_; }
  void observe(const Observation& o) override {
    judge_.observe(o);
    sink_->observe(o);
  }
  void observe_mark(const MarkObservation& o) override {
    judge_.observe_mark(o);
    sink_->observe_mark(o);
  }
  bool wants_states() const override { return judge_.wants_states() || sink_->wants_states(); }
  void observe_state(const StateObservation& o) override {
    judge_.observe_state(o);
    sink_->observe_state(o);
  }
  void observe_file_change(const FileChange& change) override { sink_->observe_file_change(change); }
  void observe_call(const CallEvent& call) override { sink_->observe_call(call); }
  void observe_syscall(const SyscallEvent& syscall) override { sink_->observe_syscall(syscall); }
  void observe_stack(const StackEvent& stack) override { sink_->observe_stack(stack); }
  void crash(ProcessId p, Time at) override {
    judge_.crash(p, at);
    sink_->crash(p, at);
  }
  void restart(ProcessId p, Time at) override {
    judge_.restart(p, at);
    sink_->restart(p, at);
  }

 private:
  Observer& judge_;
  Observer* const sink_;
};

JudgedRun run_to_its_end(const Scenario& scenario, const Deployment& deployment, Judge& judge,
                         const JudgedRunOptions& options, Duration left_out = {}) {
  judge.limit_search(options.most_search);
  JudgeAndSink both(judge, options.sink);
  const RunOptions how{.sink = options.sink,
                       .observer = both.observer(),
                       .layers = judge.wants_layers(),
                       .check_determinism = options.check_determinism,
                       .most_events = options.most_events,
                       .extension = -left_out,
                       .clocks_run = options.clocks_run,
                       .sent_types = options.sent_types,
                       .is_amendable = options.between_events != nullptr,
                       .stop = options.stop};
  JudgedRun result = with_run(scenario, deployment, how, [&](auto& run) {
    if (options.before)
      for (const Simulator* part : parts_of(run)) options.before(*part);
    for (std::uint64_t done = 1; run.step(); ++done) {
      if constexpr (std::is_same_v<decltype(run), Simulator&>) {
        if (options.after_event) options.after_event(run);
        if (options.between_events) options.between_events(run);
      }
      finish_event(run, done, options);
    }
    const std::vector<const Simulator*> parts = parts_of(run);
    for (std::uint32_t p = 0; options.at_end && p < scenario.processes.count; ++p)
      options.at_end(*parts[parts.size() > 1 ? p : 0], ProcessId{p});
    return judge_ended(run, scenario, deployment, judge, options);
  });
  if (options.after) options.after(judge);
  return result;
}

void conclude_findings(JudgedRun& run, const Scenario& scenario) {
  apply_downgrades(DowngradeStage::Result, run.findings, {.facts = &run.facts, .scenario = &scenario});
  remove_unasked_properties(run.findings, scenario);
  name_machines_of_marks(scenario, run.findings);
}

}  // namespace

JudgedRun judged_run(const Scenario& scenario, Deployment deployment, const JudgedRunOptions& options) {
  JudgedRun result = with_judge(scenario, deployment, options, [&](Judge& judge, const JudgedRunOptions& own) {
    return run_to_its_end(scenario, deployment, judge, own);
  });
  if (options.go_on != GoOn::Never && result.ended == EndReason::Until)
    Extension(scenario, deployment, options, result).decide();
  conclude_findings(result, scenario);
  return result;
}

JudgedRun judged_run_up_to(Time stop, const Scenario& scenario, const Deployment& deployment,
                           const JudgedRunOptions& options) {
  JudgedRun result = with_judge(scenario, deployment, options, [&](Judge& judge, const JudgedRunOptions& own) {
    return run_to_its_end(scenario, deployment, judge, own, scenario.until - stop);
  });
  conclude_findings(result, scenario);
  return result;
}

JudgedReplay judged_replay(const Scenario& scenario, Deployment deployment, std::vector<Recording> recordings,
                           const JudgedRunOptions& options, const std::function<void()>& between) {
  constexpr std::uint64_t steps_between = 256;
  Judge judge(deployment, scenario.processes.count);
  ReplayJudge observer(judge);
  JudgeAndSink both(observer, options.sink);
  const RunOptions how{.sink = options.sink, .observer = both.observer(), .layers = judge.wants_layers()};
  Replay replay(scenario, deployment, std::move(recordings), how);
  if (options.before)
    for (const Simulator* part : replay.parts()) options.before(*part);
  for (std::uint64_t steps = 0; replay.step(); ++steps) {
    if (between && steps % steps_between == 0) between();
    interrupt_if(options.stop, replay);
  }
  JudgedReplay result{{}, replay.divergence(), {}};
  if (result.divergence) return result;
  result.schedule = replay.schedule();
  result.run = judge_ended(replay, scenario, deployment, judge, {});
  apply_downgrades(DowngradeStage::Result, result.run.findings,
                   {.was_serving_at_recording_end = observer.was_serving_at_end(result.run.facts)});
  if (options.after) options.after(judge);
  return result;
}

}  // namespace faultline
