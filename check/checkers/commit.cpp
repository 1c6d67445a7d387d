// The checker of atomic commit, blocking and non-blocking. It judges AC-TERM, AC-ABORT, AC-COMMIT, AC-INT and AC-AGR.
//
// The blocking port promises a decision only if all processes are up in the end, and it allows an ABORT if a process
// was not heard in time. Only the algorithm knows what "in time" means. So an ABORT without a vote for it and without a
// crash is judged only if every algorithm must have heard all processes: no message was lost, clocks were exact, and
// the time from the first vote to the last plus ten message delays is shorter than the shortest timer of the stack. In
// other runs such an ABORT violates nothing. But it is no progress if it came before any time-out, or if nothing failed
// and no vote was late.
#include "check/goals.hpp"
#include "check/judge/progress.hpp"
#include "protocols/commit/coordinated_attack.hpp"
#include "protocols/commit/ports.hpp"

namespace faultline {
namespace {

class Commits {
 public:
  Commits(std::uint32_t processes, bool may_block) : may_block_(may_block), parts_(processes) {}

  void propose(const Observation& o, bool commit) {
    Part& part = parts_[index(o.process)];
    if (!part.vote) part.vote = Choice{commit, o.at, o.record};
  }
  void decide(const Observation& o, bool commit) {
    Part& part = parts_[index(o.process)];
    tally_.judged("AC-INT");
    tally_.judged("AC-AGR");
    const bool may_repeat = std::exchange(part.restarted, false);
    const bool same = part.decision && part.decision->commit == commit;
    if (part.decision && !(same && may_repeat))
      tally_.broken("AC-INT", o.record, [&] {
        const Choice& before = *part.decision;
        const std::vector<Detail> values{o.process, word(commit), o.at, word(before.commit), before.at};
        if (same) return Violation{"decided-again", "{} decided {} at {} again, after it had decided {} at {}", values};
        return Violation{"decision-changed", "{} decided {} at {}, after it had decided {} at {}", values};
      });
    if (same) return;
    if (!first_) first_ = o.process;
    if (!part.decision) part.decision = Choice{commit, o.at, o.record};
    const Choice& first = *parts_[index(*first_)].decision;
    if (first.commit != commit)
      tally_.broken("AC-AGR", o.record, [&] {
        return Violation{"different-decisions",
                         "{} decided {} at {}, but {} decided {} at {}",
                         {o.process, word(commit), o.at, *first_, word(first.commit), first.at}};
      });
    if (commit) judge_commit(o);
    else judge_abort(o);
  }
  void crash(ProcessId p, Time at) {
    has_crash_ = true;
    parts_[index(p)].down_since = at;
  }
  void restart(ProcessId p) { parts_[index(p)].restarted = true; }

  Tally finish(const RunFacts& run) {
    if (unexplained_abort_) judge_unexplained_abort(run);
    judge_termination(run);
    return std::move(tally_);
  }

 private:
  /// A vote or a decision.
  struct Choice {
    bool commit;
    Time at;
    std::uint64_t record;
  };
  /// The part of one process in the commit.
  struct Part {
    std::optional<Choice> vote, decision;  // the first ones
    bool restarted = false;                // has the process restarted since its last decision?
    Time down_since{};                     // the time of its last crash
  };

  static std::string word(bool commit) { return commit ? "COMMIT" : "ABORT"; }

  void judge_commit(const Observation& o) {
    tally_.judged("AC-COMMIT");
    tally_.judged("AC-ABORT");  // because the process could have decided ABORT without a reason
    for (std::uint32_t p = 0; p < parts_.size(); ++p) {
      const auto& vote = parts_[p].vote;
      if (vote && vote->commit) continue;
      return tally_.broken("AC-COMMIT", o.record, [&] {
        if (!vote)
          return Violation{"committed-without-vote",
                           "{} decided COMMIT at {}, but {} had not voted",
                           {o.process, o.at, ProcessId{p}}};
        return Violation{"committed-against-vote",
                         "{} decided COMMIT at {}, but {} had voted for ABORT at {}",
                         {o.process, o.at, ProcessId{p}, vote->at}};
      });
    }
  }
  void judge_abort(const Observation& o) {
    tally_.judged("AC-COMMIT");
    bool has_reason = has_crash_;
    for (const Part& part : parts_) has_reason = has_reason || (part.vote && !part.vote->commit);
    if (has_reason) return tally_.judged("AC-ABORT");
    if (may_block_) {
      if (!unexplained_abort_) unexplained_abort_ = {o.process, {false, o.at, o.record}};
      return;
    }
    tally_.judged("AC-ABORT");
    tally_.broken("AC-ABORT", o.record, [&] { return aborted_without_reason(o.process, o.at); });
  }
  static Violation aborted_without_reason(ProcessId p, Time at) {
    return {"aborted-without-reason", "{} decided ABORT at {}, but nobody had voted for it or crashed", {p, at}};
  }
  /// Could the process have heard all others in time? See the comment at the head of this file.
  void judge_unexplained_abort(const RunFacts& run) {
    Time first = Time::max(), last = Time::min();
    for (const Part& part : parts_) {
      const Time at = part.vote ? part.vote->at : run.end;
      first = std::min(first, at);
      last = std::max(last, at);
    }
    const auto& [who, decision] = *unexplained_abort_;
    const bool in_time = last - first + 10 * (run.worst_delay + run.worst_stall) < run.shortest_timer;
    const auto is_before_time_out = [&](Time t) {
      return run.shortest_timer == Duration{} || t - first < run.shortest_timer;
    };
    if (in_time && run.all_arrived && run.lossless && run.clocks_true) {
      tally_.judged("AC-ABORT");
      tally_.broken("AC-ABORT", decision.record, [&, who = who, at = decision.at] {
        return Violation{
            "aborted-without-reason",
            "{} decided ABORT at {}, but nobody had voted for it or crashed, and everybody could be heard in time",
            {who, at}};
      });
    } else if ((run.clocks_true && is_before_time_out(decision.at)) ||
               (is_undisturbed(run) && is_before_time_out(last))) {
      tally_.open("AC-ABORT", Reason::NoProgress, [&, who = who, at = decision.at] {
        return aborted_without_reason(who, at).sentence() + "; no fault and no late vote explains that";
      });
    } else if (tally_.times_judged("AC-ABORT") == 0) {
      tally_.open("AC-ABORT", Reason::NotExercised, [&, who = who, at = decision.at] {
        return aborted_without_reason(who, at).sentence() + "; a process that was not heard in time allows that";
      });
    }
  }

  /// Processes wait for a process that is down or never voted. A blocking commit allows that.
  void judge_blocked(const RunFacts& run, const std::string& awaited, Time since, const std::string& why) {
    std::uint64_t waiting = 0;
    for (std::uint32_t p = 0; p < parts_.size(); ++p) {
      const auto& [vote, decision, _, __] = parts_[p];
      if (!is_correct(run, ProcessId{p}) || !vote || decision) continue;
      ++waiting;
      tally_.missing("AC-TERM", std::max(since, vote->at));
    }
    const std::string who = waiting == 1 ? "1 process waits" : std::to_string(waiting) + " processes wait";
    tally_.open(
        "AC-TERM", waiting > 0 ? Reason::Blocked : Reason::NotExercised,
        [&] { return (waiting > 0 ? who + " for " : "nobody waits for ") + awaited + ", which " + why; }, waiting > 0);
  }

  void judge_termination(const RunFacts& run) {
    std::vector<std::uint32_t> down;
    std::optional<ProcessId> abstained;
    Time last{};
    for (std::uint32_t i = 0; i < parts_.size(); ++i) {
      const ProcessId p{i};
      const auto& vote = parts_[i].vote;
      if (vote) last = std::max(last, vote->at);
      if (!is_correct(run, p)) down.push_back(i);
      else if (!vote && was_always_up(run, p)) abstained = p;
    }
    if (may_block_ && !down.empty()) {
      std::string who = down.size() == 1 ? "process " : "processes ";
      Time since = Time::max();
      for (std::size_t i = 0; i < down.size(); ++i) {
        who += (i == 0 ? "" : i + 1 < down.size() ? ", " : " and ") + std::to_string(down[i]);
        since = std::min(since, parts_[down[i]].down_since);
      }
      const std::string state = down.size() == 1 ? "has been down" : "have been down";
      const std::string down_since = state + " since " + json::to_text(since.time_since_epoch());
      return judge_blocked(run, who, since, since == Time{} ? "was stalled when the run ended" : down_since);
    }
    if (abstained) return judge_blocked(run, name(*abstained), Time{}, "never voted");
    Goals goals(tally_, run, "AC-TERM");
    for (std::uint32_t i = 0; i < parts_.size(); ++i) {
      const auto& [vote, decision, _, __] = parts_[i];
      const auto record = vote ? std::optional(vote->record) : std::nullopt;
      if (is_correct(run, ProcessId{i}))
        goals.add(last, decision.has_value(), record, [&] {
          return Violation{"never-decided", "{} never decided; the last vote was at {}", {ProcessId{i}, last}};
        });
    }
    goals.close("no process is correct");
  }

  const bool may_block_;
  std::vector<Part> parts_;         // by process
  bool has_crash_ = false;          // has any process crashed?
  std::optional<ProcessId> first_;  // the first process that decided
  /// The first ABORT without a vote for it and without a crash.
  std::optional<std::pair<ProcessId, Choice>> unexplained_abort_;
  Tally tally_;
};

template <class Port, bool may_block> class CommitChecker final : public Checker {
 public:
  explicit CommitChecker(std::uint32_t processes) : commits_(processes, may_block) {}
  void see(const Observation& o) override {
    if (auto* e = o.as<typename Port::Propose>()) commits_.propose(o, e->commit);
    else if (auto* e = o.as<typename Port::Decide>()) commits_.decide(o, e->commit);
  }
  void crash(ProcessId p, Time at) override { commits_.crash(p, at); }
  void restart(ProcessId p, Time) override { commits_.restart(p); }
  Tally finish(const RunFacts& run) override { return commits_.finish(run); }

 private:
  Commits commits_;
};

}  // namespace

void commit_checkers() {
  know_checker<AtomicCommit, CommitChecker<AtomicCommit, true>>();
  know_checker<NonBlockingAtomicCommit, CommitChecker<NonBlockingAtomicCommit, false>>();
  know_checker<CoordinatedAttack, CommitChecker<CoordinatedAttack, true>>();
}

}  // namespace faultline
