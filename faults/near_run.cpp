#include "faults/near_run.hpp"

#include <algorithm>

#include "check/assumptions.hpp"
#include "check/judge/expected.hpp"
#include "check/judge/judged_run.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {
namespace {

/// The places of a run at which it could have gone another way.
class RunChoices final : public Sink {
 public:
  void add(const Record& r) override {
    if (r.kind == Kind::Send && r.process != r.peer) ++sends_[{r.at, r.process, r.peer}];
    if (r.kind == Kind::Deliver || r.kind == Kind::Fire || r.kind == Kind::Request) steps_[r.process].push_back(r.at);
  }

  /// All single changes that `left` allows.
  std::vector<Fault> changes(const NearRunOptions& left, bool is_fifo) {
    constexpr Duration moment{1};
    std::vector<Fault> all;
    for (const auto& [send, count] : sends_) {
      const auto& [at, from, to] = send;
      const std::span later(std::ranges::upper_bound(steps_[to], at), steps_[to].end());
      for (std::uint64_t number = 1; number <= count; ++number) {
        if (left.losses > 0) all.push_back({at, moment, DropFault{std::vector{from}, std::vector{to}, {}, number, 1}});
        // On a FIFO link a message does not overtake others, and the next messages wait behind it.
        const HoldFault hold{std::vector{from}, std::vector{to}, {}, number, is_fifo ? 0u : 1u};
        if (!is_fifo) all.push_back({at, moment, hold});
        for (std::size_t step = 1; step <= later.size(); step = step < 4 ? step + 1 : 2 * step)
          all.push_back({at, later[step - 1] - at + moment, hold});
      }
    }
    for (const auto& [p, times] : steps_)
      for (const Time at : times) {
        if (std::ranges::count(left.spared, p) > 0) break;
        if (left.crashes > 0) all.push_back({at + moment, {}, CrashFault{std::vector{p}}});
        if (left.crashes > 0 && left.restarts > 0) all.push_back({at + moment, moment, CrashFault{std::vector{p}}});
      }
    return all;
  }

 private:
  std::map<std::tuple<Time, ProcessId, ProcessId>, std::uint64_t> sends_;  // by time, sender and receiver
  std::map<ProcessId, std::vector<Time>> steps_;
};

class NearSearch {
 public:
  explicit NearSearch(const Scenario& s) : s_(s), deployment_(deploy(s)) {}

  NearRuns run(const NearRunOptions& options) {
    NearRunOptions left = options;
    for (changes_ = 0; changes_ <= options.changes && !has_ended(); ++changes_) {
      left.changes = changes_;
      add_changes(left, options.from);
    }
    return result_;
  }

 private:
  bool has_ended() const { return result_.violation || result_.is_interrupted; }

  /// Judges all runs with exactly `left.changes` more changes, none of them before `from`.
  void add_changes(const NearRunOptions& left, Time from) {
    result_.is_interrupted = left.go_on && !left.go_on(result_.runs, changes_);
    if (has_ended()) return;
    if (left.changes == 0) return judge();
    RunChoices choices;
    judged_run(s_, deployment_, {.go_on = GoOn::Never, .plan = false, .sink = &choices});
    for (const Fault& change : choices.changes(left, s_.network.base.fifo.value_or(false))) {
      if (change.at < from || change.at + change.lasts.value_or(Duration{}) >= s_.until || has_ended()) continue;
      const bool is_crash = std::holds_alternative<CrashFault>(change.what);
      NearRunOptions rest = left;
      rest.changes -= 1;
      rest.crashes -= is_crash;
      rest.restarts -= is_crash && change.lasts;
      rest.losses -= std::holds_alternative<DropFault>(change.what);
      s_.faults.push_back(change);
      add_changes(rest, change.at);
      s_.faults.pop_back();
    }
  }

  void judge() {
    const JudgedRun run = judged_run(s_, deployment_, {.plan = false});
    ++result_.runs;
    const bool needs_synchrony = has(needs_of(deployment_.main()->root()), Needs::Synchrony);
    if (changes_ > 0 && needs_synchrony && !why_not(run.facts, Needs::Synchrony).empty()) {
      ++result_.not_synchronous;
      return;
    }
    if (verdict(run.findings) == Verdict::Inconclusive) note_doubt(run.findings);
    const auto violated = std::ranges::find(run.findings, Verdict::Violated, &Finding::verdict);
    if (violated != run.findings.end()) result_.violation = *violated;
    else if (run.ended == EndReason::Failed) result_.violation = Finding{.check = "FAILURE", .text = run.failure};
    else return;
    result_.scenario = s_;
    result_.scenario.expect = expect_violation(deployment_, result_.violation->module, result_.violation->check);
  }

  /// Keeps the first reason. A goal that a run has missed says more than a property that it has not exercised.
  void note_doubt(const std::vector<Finding>& findings) {
    ++result_.inconclusive;
    for (const Finding& f : findings) {
      const bool says_more = !result_.doubt || (f.missed && !result_.doubt->missed);
      if (f.verdict != Verdict::Inconclusive || !says_more) continue;
      result_.doubt = f;
      result_.scenario = s_;
    }
  }

  Scenario s_;  // with the changes so far
  const Deployment deployment_;
  std::uint32_t changes_ = 0;  // of the runs that are judged now
  NearRuns result_;
};

}  // namespace

NearRuns try_near_runs(const Scenario& s, const NearRunOptions& options) {
  if (!s.schedule.events.empty())
    throw std::invalid_argument(
        "\"schedule\" lists the events, so none can be changed; explore the file without --changes");
  return NearSearch(s).run(options);
}

}  // namespace faultline
