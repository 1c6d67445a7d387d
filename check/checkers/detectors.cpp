// The checkers of failure detectors and leader detectors: FD-COMP, FD-ACC, FD-EACC, LE-DET, LE-ACC, OM-ACC, OM-AGR,
// HIGHEST-LEADS.
//
// Some properties must hold "eventually", which means from some time on. They are judged on the last slice of the run
// (is_late in assumptions.hpp). In this time a detector may neither be wrong nor change its output.
#include <algorithm>

#include "check/goals.hpp"
#include "check/shared/key_index.hpp"
#include "protocols/detectors/ports.hpp"

namespace faultline {
namespace {

/// The time of the last crash of each process.
class Crashes {
 public:
  explicit Crashes(std::uint32_t processes) : at_(processes) {}
  void add(ProcessId p, Time at) { at_[index(p)] = at; }
  std::optional<Time> of(ProcessId p) const { return index(p) < at_.size() ? at_[index(p)] : std::nullopt; }
  std::uint32_t processes() const { return static_cast<std::uint32_t>(at_.size()); }

 private:
  std::vector<std::optional<Time>> at_;
};

/// The last output of a failure detector at each process about each other process: crashed (or suspected), or not.
class Suspicions {
 public:
  struct Pair {
    bool suspected = false;
    Time changed{};
    std::uint64_t record = 0;
  };

  void set(const Observation& o, ProcessId of, bool suspected) {
    const auto number = index_.insert({o.process, of});
    if (number == pairs_.size()) pairs_.emplace_back();
    if (pairs_[number].suspected != suspected) pairs_[number] = {suspected, o.at, o.record};
  }
  const Pair* find(ProcessId by, ProcessId of) const {
    const auto number = index_.find({by, of});
    return number == index_.none ? nullptr : &pairs_[number];
  }
  /// Calls visit(by, of, pair) for all pairs, in the order in which they were first set.
  void each(const auto& visit) const {
    for (std::uint32_t i = 0; i < pairs_.size(); ++i) visit(index_.key(i).from, index_.key(i).to, pairs_[i]);
  }

  /// At the end, every correct process must suspect every crashed process.
  void judge_completeness(Tally& tally, const RunFacts& run, const Crashes& crashes, const std::string& how) const {
    Goals goals(tally, run, "FD-COMP");
    for (std::uint32_t q = 0; q < run.processes; ++q) {
      const auto crashed = crashes.of(ProcessId{q});
      if (!crashed || is_correct(run, ProcessId{q})) continue;
      for (std::uint32_t p = 0; p < run.processes; ++p) {
        if (!is_correct(run, ProcessId{p})) continue;
        const Pair* pair = find(ProcessId{p}, ProcessId{q});
        goals.add(*crashed, pair && pair->suspected, pair ? std::optional(pair->record) : std::nullopt, [&] {
          return Violation{"crash-not-detected",
                           "{} did not {} {} at the end, which had crashed at {}",
                           {ProcessId{p}, how, ProcessId{q}, *crashed}};
        });
      }
    }
    goals.close("no process crashed permanently, or none was left to detect it");
  }

 private:
  KeyIndex<PairKey> index_;
  std::vector<Pair> pairs_;
};

class PerfectDetectorChecker final : public Checker {
 public:
  explicit PerfectDetectorChecker(std::uint32_t processes) : crashes_(processes) {}
  void crash(ProcessId p, Time at) override { crashes_.add(p, at); }
  void see(const Observation& o) override {
    auto* e = o.as<PerfectFailureDetector::Crash>();
    if (!e) return;
    reports_.set(o, e->process, true);
    if (!crashes_.of(e->process))
      tally_.broken("FD-ACC", o.record, [&] {
        return Violation{"live-process-reported",
                         "{} reported the crash of {} at {}, which had not crashed",
                         {o.process, e->process, o.at}};
      });
  }
  Tally finish(const RunFacts& run) override {
    tally_.judged("FD-ACC", std::uint64_t{run.processes} * (run.processes - 1));  // all pairs of processes
    reports_.judge_completeness(tally_, run, crashes_, "report the crash of");
    return std::move(tally_);
  }

 private:
  Crashes crashes_;
  Suspicions reports_;
  Tally tally_;
};

class EventuallyPerfectDetectorChecker final : public Checker {
 public:
  explicit EventuallyPerfectDetectorChecker(std::uint32_t processes) : crashes_(processes) {}
  void crash(ProcessId p, Time at) override { crashes_.add(p, at); }
  void see(const Observation& o) override {
    if (auto* s = o.as<EventuallyPerfectFailureDetector::Suspect>()) suspicions_.set(o, s->process, true);
    else if (auto* r = o.as<EventuallyPerfectFailureDetector::Restore>()) suspicions_.set(o, r->process, false);
  }
  Tally finish(const RunFacts& run) override {
    suspicions_.judge_completeness(tally_, run, crashes_, "suspect");
    Goals goals(tally_, run, "FD-EACC");
    const std::uint64_t correct = run.processes - faulty(run);
    std::uint64_t pairs = 0;  // pairs of correct processes in which one has suspected the other
    suspicions_.each([&](ProcessId p, ProcessId q, const Suspicions::Pair& pair) {
      if (!is_correct(run, p) || !is_correct(run, q) || p == q) return;
      ++pairs;
      goals.add(run.last_disturbance, !pair.suspected && !is_late(run, pair.changed), pair.record, [&] {
        const std::vector<Detail> values{p, q, pair.changed};
        if (pair.suspected)
          return Violation{"suspected-at-the-end", "{} still suspected {}, which is correct, at the end, since {}",
                           values};
        return Violation{"suspected-late", "{} suspected {}, which is correct, as late as {}", values};
      });
    });
    if (correct > 1) goals.reached(run.last_disturbance, correct * (correct - 1) - pairs);
    goals.close("there were no two correct processes");
    return std::move(tally_);
  }

 private:
  Crashes crashes_;
  Suspicions suspicions_;
  Tally tally_;
};

/// The last choice of a leader at each process.
class Leaders {
 public:
  struct Choice {
    std::optional<ProcessId> leader;
    Time since{};
    std::optional<std::uint64_t> record;
  };
  explicit Leaders(std::uint32_t processes) : last_(processes) {}
  void set(const Observation& o, ProcessId leader) {
    Choice& choice = last_[index(o.process)];
    if (choice.leader != leader) choice = {leader, o.at, {o.record}};
  }
  const Choice& of(ProcessId p) const { return last_[index(p)]; }

 private:
  std::vector<Choice> last_;
};

class LeaderElectionChecker final : public Checker {
 public:
  explicit LeaderElectionChecker(std::uint32_t processes) : crashes_(processes), leaders_(processes) {}
  void crash(ProcessId p, Time at) override {
    crashes_.add(p, at);
    std::erase(alive_, p);
  }
  /// A process that has already crashed is no second leader, because processes may learn of crashes in different
  /// orders.
  void see(const Observation& o) override {
    auto* e = o.as<LeaderElection::Leader>();
    if (!e) return;
    leaders_.set(o, e->process);
    tally_.judged("LE-ACC");
    if (crashes_.of(e->process)) return;
    if (std::find(alive_.begin(), alive_.end(), e->process) == alive_.end()) alive_.push_back(e->process);
    if (alive_.size() > 1)
      tally_.broken("LE-ACC", o.record, [&] {
        const auto other = alive_.front() == e->process ? alive_.back() : alive_.front();
        return Violation{"second-leader",
                         "{} elected {} at {} although {}, elected before, had not crashed",
                         {o.process, e->process, o.at, other}};
      });
  }
  Tally finish(const RunFacts& run) override {
    Goals goals(tally_, run, "LE-DET");
    for (std::uint32_t p = 0; p < run.processes; ++p) {
      if (!is_correct(run, ProcessId{p})) continue;
      const auto& choice = leaders_.of(ProcessId{p});
      goals.add(run.last_disturbance, choice.leader && is_correct(run, *choice.leader), choice.record, [&] {
        if (!choice.leader) return Violation{"no-leader", "{} never elected anybody", {ProcessId{p}}};
        return Violation{"faulty-leader",
                         "{} elected {} since {}, which is not correct",
                         {ProcessId{p}, *choice.leader, choice.since}};
      });
    }
    goals.close("no process is correct");
    return std::move(tally_);
  }

 private:
  Crashes crashes_;
  Leaders leaders_;
  std::vector<ProcessId> alive_;  // processes that any process has elected, and that have not crashed
  Tally tally_;
};

class EventualLeaderChecker final : public Checker {
 public:
  explicit EventualLeaderChecker(std::uint32_t processes) : leaders_(processes) {}
  void see(const Observation& o) override {
    if (auto* e = o.as<EventualLeaderDetector::Trust>()) leaders_.set(o, e->process);
  }
  Tally finish(const RunFacts& run) override {
    Goals accuracy(tally_, run, "OM-ACC"), agreement(tally_, run, "OM-AGR");
    std::optional<ProcessId> first;
    for (std::uint32_t i = 0; i < run.processes; ++i) {
      const ProcessId p{i};
      if (!is_correct(run, p)) continue;
      if (!first) first = p;
      const auto& choice = leaders_.of(p);
      const bool settled = choice.leader && !is_late(run, choice.since);
      accuracy.add(run.last_disturbance, settled && is_correct(run, *choice.leader), choice.record, [&] {
        if (!settled) return unsettled(p, choice);
        return Violation{
            "faulty-leader", "{} trusted {} since {}, which is not correct", {p, *choice.leader, choice.since}};
      });
      agreement.add(run.last_disturbance, settled && choice.leader == leaders_.of(*first).leader, choice.record, [&] {
        if (!settled) return unsettled(p, choice);
        const auto& other = leaders_.of(*first);
        if (!other.leader)
          return Violation{"different-leaders",
                           "{} trusted {} since {}, but {} never trusted anybody",
                           {p, *choice.leader, choice.since, *first}};
        return Violation{"different-leaders",
                         "{} trusted {} since {}, but {} trusted {} since {}",
                         {p, *choice.leader, choice.since, *first, *other.leader, other.since}};
      });
    }
    accuracy.close("no process is correct");
    agreement.close("no process is correct");
    return std::move(tally_);
  }

 private:
  /// The process has no leader, or chose it too late.
  static Violation unsettled(ProcessId p, const Leaders::Choice& choice) {
    if (!choice.leader) return {"no-leader", "{} never trusted anybody", {p}};
    return {"leader-changed-late",
            "{} trusted {} since {}, too late to count as stable",
            {p, *choice.leader, choice.since}};
  }

  Leaders leaders_;
  Tally tally_;
};

class HighestLeaderChecker final : public Checker {
 public:
  explicit HighestLeaderChecker(std::uint32_t processes) : leaders_(processes) {}
  void see(const Observation& o) override {
    if (const auto* e = o.as<EventualLeaderDetector::Trust>()) leaders_.set(o, e->process);
  }
  Tally finish(const RunFacts& run) override {
    Tally tally;
    Goals goals(tally, run, "HIGHEST-LEADS");
    std::optional<ProcessId> highest;
    for (std::uint32_t i = run.processes; i-- > 0;) {
      const ProcessId p{i};
      if (!is_correct(run, p)) continue;
      if (!highest) highest = p;
      goals.add(run.last_disturbance, leaders_.of(p).leader == highest, leaders_.of(p).record, [&] {
        return Violation{"lower-leader", "{} did not trust {}, the highest correct process, at the end", {p, *highest}};
      });
    }
    goals.close("no process is correct");
    return tally;
  }

 private:
  Leaders leaders_;
};

}  // namespace

void detectors_checkers() {
  know_checker<PerfectFailureDetector, PerfectDetectorChecker>();
  know_checker<EventuallyPerfectFailureDetector, EventuallyPerfectDetectorChecker>();
  know_checker<LeaderElection, LeaderElectionChecker>();
  know_checker<EventualLeaderDetector, EventualLeaderChecker>();
  know_checker("BullyWithRecovery", [](std::uint32_t processes) -> std::unique_ptr<Checker> {
    return std::make_unique<HighestLeaderChecker>(processes);
  });
}

}  // namespace faultline
