// The checker of Raft's own five properties (figure 3 of the paper), from what each process reports of its log.
//
// All logs together are a tree, because an entry is identified by its index, its term and the entry before it. So a log
// is a list of entry numbers, and two logs are equal up to an index if their numbers at that index are. The cost is
// constant for each entry that a process appends or commits.
//
// It forgets the committed entries that all logs have, up to the snapshots of all processes
// (check/shared/log_suffix.hpp).
#include "protocols/replication/raft.hpp"

#include "check/goals.hpp"
#include "check/shared/key_index.hpp"
#include "check/shared/log_suffix.hpp"
#include "check/shared/remembered_value.hpp"

namespace faultline {
namespace {

class RaftChecker final : public ForgetfulChecker {
 public:
  explicit RaftChecker(std::uint32_t processes)
      : logs_(processes),
        levels_(0, Level{{Entry{}}}),
        snapshots_(processes) {}

  void see(const Observation& o) override {
    if (has_given_up_) return;
    if (auto* logged = o.as<Raft::Logged>()) see(o, *logged);
    else if (auto* committed = o.as<Raft::Committed>()) see(o, *committed);
    else if (auto* elected = o.as<Raft::Elected>()) see(o, *elected);
    else if (auto* truncated = o.as<Raft::Truncated>()) see(o, *truncated);
    else if (auto* installed = o.as<Raft::Installed>()) see(o, *installed);
    else if (auto* began = o.as<Raft::Began>()) see(o, *began);
    else if (auto* compact = o.as<ReplicatedLog::Compact>()) snapshots_.note_snapshot(o.process, compact->index);
  }
  Tally finish(const RunFacts&) override {
    tally_.judged("RAFT-APPEND", appends_);
    tally_.judged("RAFT-MATCH", matches_);
    tally_.judged("RAFT-SAFETY", commits_);
    return std::move(tally_);
  }

 private:
  using Number = std::uint32_t;  // distinguishes the entries that have the same log index
  static constexpr Number unknown = ~Number{0};
  struct Entry {
    std::uint64_t term = 0, hash = 0;
    Number before = 0;      // the entry before it in the log
    ProcessId by = nobody;  // the process that logged it first
    RememberedValue command{};
  };
  /// All entries with one index.
  struct Level {
    std::vector<Entry> entries;
    Number committed = unknown;
    std::uint64_t commit_term = 0;    // the term in which a process first committed it
    ProcessId committed_by = nobody;  // that process
    Detail term_of(Number entry) const { return entry < entries.size() ? Detail(entries[entry].term) : "unknown"; }
    Detail command_of(Number entry) const {
      return entry < entries.size() ? entries[entry].command.command_text() : "an unknown command";
    }
  };
  struct Log {
    LogSuffix<Number> entries;  // by index; 0 is before the first. It begins where levels_ does, unless last() is 0.
    std::uint64_t committed = 0;
    std::uint64_t last() const { return entries.last(); }
  };
  /// A leader, and the last entry of its log when it was elected.
  struct Leader {
    ProcessId process;
    std::uint64_t last;  // index
    Number entry;
  };

  Log& log_of(const Observation& o) { return logs_[index(o.process)]; }

  // ---- forgetting

  /// Is there a committed entry with that index, and is it in all logs that are not empty?
  bool is_everywhere(std::uint64_t i) {
    if (i > levels_.last() || levels_[i].committed == unknown) return false;
    return std::ranges::all_of(logs_, [&](Log& log) {
      return log.last() == 0 || (i <= log.last() && log.entries[i] == levels_[i].committed);
    });
  }
  void forget() {
    const std::size_t before = levels_.size();
    const auto horizon = snapshots_.horizon(forgetting);
    auto first = levels_.first();
    while (first < horizon && is_everywhere(first + 1)) ++first;
    levels_.forget_before(first);
    for (Log& log : logs_)
      if (log.last() > 0) log.entries.forget_before(first);
    forgetting.note_kept(before, levels_.size());
  }
  /// An event concerns a forgotten entry, so the logs are unknown from now on.
  void give_up() {
    has_given_up_ = true;
    for (const Property& p : Raft::properties) note_forgotten_position(forgetting, tally_, p.check);
  }

  // ---- the logs

  /// Removes the entries after `last`.
  void cut(Log& log, std::uint64_t last) {
    if (last < log.entries.first()) give_up();
    else if (last < log.last()) log.entries.end_at(last);
  }

  /// The process has started with the log on its disk. The disk has lost the entries that are missing.
  void see(const Observation& o, const Raft::Began& e) {
    Log& log = log_of(o);
    log.committed = 0;
    cut(log, e.last);
  }
  void see(const Observation& o, const Raft::Logged& e) {
    if (forgetting.is_due(levels_.size())) forget();
    if (levels_.first() > 0 && e.index <= levels_.first()) return give_up();
    snapshots_.note_member(o.process);
    Log& log = log_of(o);
    const bool leads = is_leader(o.process, e.term);
    if (leads) ++appends_;
    if (e.index <= log.last()) {
      if (leads)
        tally_.broken("RAFT-APPEND", o.record, [&] {
          return Violation{"leader-overwrote",
                           "{}, leader of term {}, overwrote index {} at {}",
                           {o.process, e.term, e.index, o.at}};
        });
      cut(log, e.index == 0 ? 0 : e.index - 1);
    }
    if (e.index == 0 || e.index != log.last() + 1) return;  // LOG-ORDER will say so
    if (e.index > levels_.last()) levels_.push_back({});
    log.entries.push_back(number(o, e, log.entries.back()));
  }
  /// Returns the number of the entry. A different entry with the same index and term breaks log matching.
  Number number(const Observation& o, const Raft::Logged& e, Number before) {
    const auto hash = XXH3_64bits_withSeed(e.command.bytes().data(), e.command.bytes().size(), e.command.type());
    auto& entries = levels_[e.index].entries;
    for (Number i = 0; i < entries.size(); ++i) {
      const Entry& known = entries[i];
      if (known.term != e.term) continue;
      ++matches_;
      if (known.hash == hash && known.before == before) return i;
      tally_.broken("RAFT-MATCH", o.record, [&] {
        const Level& previous = levels_[e.index - 1];
        if (known.hash == hash)
          return Violation{"different-logs-before",
                           "{} and {} have an entry of term {} at index {}, but after {} (term {}) and {} (term {})",
                           {o.process, known.by, e.term, e.index, previous.command_of(before), previous.term_of(before),
                            previous.command_of(known.before), previous.term_of(known.before)}};
        return Violation{"different-entries",
                         "{} and {} have different entries of term {} at index {}: {} and {}",
                         {o.process, known.by, e.term, e.index, show_command(e.command), known.command.command_text()}};
      });
    }
    entries.push_back({e.term, hash, before, o.process, RememberedValue(e.command)});
    return static_cast<Number>(entries.size() - 1);
  }
  void see(const Observation& o, const Raft::Truncated& e) {
    Log& log = log_of(o);
    ++appends_;
    if (is_leader(o.process, e.term))
      tally_.broken("RAFT-APPEND", o.record, [&] {
        return Violation{"leader-deleted",
                         "{}, leader of term {}, truncated its log after index {} at {}",
                         {o.process, e.term, e.last, o.at}};
      });
    cut(log, e.last);
    log.committed = std::min(log.committed, log.last());
  }
  /// A snapshot has all committed entries.
  void see(const Observation& o, const Raft::Installed& e) {
    Log& log = log_of(o);
    const auto first = levels_.first();
    if (e.index < first) return give_up();
    snapshots_.note_snapshot(o.process, e.index);
    cut(log, e.last);
    if (log.last() < first) log.entries = LogSuffix<Number>(first, levels_[first].committed);
    for (auto i = std::max(log.committed, first) + 1; i <= e.index && i <= levels_.last(); ++i) {
      if (i > log.last()) log.entries.push_back(unknown);
      log.entries[i] = levels_[i].committed;
    }
    log.committed = std::max(log.committed, std::min(e.index, log.last()));
  }

  // ---- leaders and committed entries

  bool is_leader(ProcessId p, std::uint64_t term) const {
    const auto at = leaders_.find(term);
    return at != leaders_.end() && at->second.process == p;
  }
  void see(const Observation& o, const Raft::Elected& e) {
    const Log& log = log_of(o);
    tally_.judged("RAFT-ELECTION");
    const auto [at, first] = leaders_.try_emplace(e.term, Leader{o.process, log.last(), log.entries.back()});
    if (!first && at->second.process != o.process)
      tally_.broken("RAFT-ELECTION", o.record, [&] {
        return Violation{"second-leader",
                         "{} was elected at {} in term {}, but {} was already its leader",
                         {o.process, o.at, e.term, at->second.process}};
      });
    // A log that has the last committed entry also has all entries before it.
    auto i = committed_;
    while (i > 0 && levels_[i].commit_term >= e.term) {
      if (i == levels_.first()) return give_up();
      --i;
    }
    if (i > 0) judge_complete(o, e.term, {o.process, log.last(), log.entries.back()}, i);
  }
  void see(const Observation& o, const Raft::Committed& e) {
    Log& log = log_of(o);
    const auto forgotten = std::min(e.index, log.entries.first());  // up to there, the log has the committed entries
    if (forgotten > log.committed) commits_ += forgotten - log.committed;
    for (auto i = std::max(log.committed, forgotten) + 1; i <= e.index && i <= log.last(); ++i) {
      Level& level = levels_[i];
      ++commits_;
      if (level.committed == unknown) {
        level.committed = log.entries[i];
        level.commit_term = e.term;
        level.committed_by = o.process;
        committed_ = std::max(committed_, i);
        for (auto later = leaders_.upper_bound(e.term); later != leaders_.end(); ++later)
          judge_complete(o, later->first, later->second, i);
      } else if (level.committed != log.entries[i])
        tally_.broken("RAFT-SAFETY", o.record, [&] {
          return Violation{"different-entries",
                           "{} applied {} (term {}) at index {} at {}, but {} had applied {} (term {})",
                           {o.process, level.command_of(log.entries[i]), level.term_of(log.entries[i]), i, o.at,
                            level.committed_by, level.command_of(level.committed), level.term_of(level.committed)}};
        });
    }
    log.committed = std::max(log.committed, std::min(e.index, log.last()));
  }
  /// Did the log of that leader have the committed entry at index i when the leader was elected?
  void judge_complete(const Observation& o, std::uint64_t term, const Leader& leader, std::uint64_t i) {
    tally_.judged("RAFT-COMPLETE");
    auto at = leader.last;
    auto entry = leader.entry;
    while (at > i && entry != unknown) entry = levels_[at--].entries[entry].before;
    if (at == i && entry == levels_[i].committed) return;
    tally_.broken("RAFT-COMPLETE", o.record, [&] {
      return Violation{"leader-lacks-entry",
                       "{} was elected in term {} without the entry at index {}, which {} had committed in term {}",
                       {leader.process, term, i, levels_[i].committed_by, levels_[i].commit_term}};
    });
  }

  std::vector<Log> logs_;                    // by process
  LogSuffix<Level> levels_;                  // by index
  std::map<std::uint64_t, Leader> leaders_;  // by term
  std::uint64_t committed_ = 0;              // the highest index that any process has committed
  SnapshotPositions snapshots_;
  bool has_given_up_ = false;
  std::uint64_t appends_ = 0, matches_ = 0, commits_ = 0;  // counted here, because the tally searches by name
  Tally tally_;
};

}  // namespace

void raft_checkers() { know_checker<Raft, RaftChecker>(); }

}  // namespace faultline
