// The checker of the replicated log. All processes must have the same commands at the same positions.
//
// It forgets the positions before the snapshots of all processes, and their commands (check/shared/log_suffix.hpp).
// Only their times stay, because the end of the run decides which of them count for LOG-CATCHUP.
#include "protocols/replication/ports.hpp"

#include <set>

#include "check/goals.hpp"
#include "check/shared/key_index.hpp"
#include "check/shared/log_suffix.hpp"
#include "check/shared/remembered_value.hpp"
#include "protocols/replication/session.hpp"

namespace faultline {
namespace {

class LogChecker final : public ForgetfulChecker {
 public:
  explicit LogChecker(std::uint32_t processes) : processes_(processes), at_(processes, 0), snapshots_(processes) {}

  void see(const Observation& o) override {
    if (auto* append = o.as<ReplicatedLog::Append>()) see(o, *append);
    else if (auto* commit = o.as<ReplicatedLog::Commit>()) see(o, *commit);
    else if (auto* restore = o.as<ReplicatedLog::Restore>()) see(o, *restore);
    else if (auto* compact = o.as<ReplicatedLog::Compact>()) snapshots_.note_snapshot(o.process, compact->index);
  }
  void restart(ProcessId p, Time at) override {
    ForgetfulChecker::restart(p, at);
    at_[index(p)] = 0;  // a process commits its log again after a restart
  }

  Tally finish(const RunFacts& run) override {
    tally_.judged("LOG-ORDER", orders_);
    tally_.judged("LOG-NOCREATE", commits_ - excused_);
    tally_.judged("LOG-AGREE", agreements_);
    if (appends_ > 0 && commits_ == 0)
      tally_.open("LOG-NOCREATE", Reason::NoProgress, [&] {
        return "none of the " + std::to_string(appends_) + " commands was committed; a log without a leader may lose " +
               "them, and does not retry";
      });
    Goals goals(tally_, run, "LOG-CATCHUP");
    for (std::uint32_t p = 0; p < processes_; ++p) {
      if (!is_correct(run, ProcessId{p})) continue;
      if (at_[p] < positions_.first()) note_forgotten_position(forgetting, tally_, "LOG-CATCHUP");
      for (const Time at : times_of_forgotten_) goals.reached(at);
      for (std::uint64_t i = positions_.first() + 1; i <= positions_.last(); ++i) {
        const Position& first = positions_[i];
        if (first.by == nobody) continue;  // all processes got this position in a snapshot
        goals.add(first.at, at_[p] >= i, first.record, [&] {
          return Violation{"never-committed",
                           "{} never committed position {}, which {} committed at {}; its last position is {}",
                           {ProcessId{p}, i, first.by, first.at, at_[p]}};
        });
      }
    }
    goals.close("nobody committed anything");
    return std::move(tally_);
  }

 private:
  /// Could a process that lies have appended the command? It can do so for its own client, and with a command that a
  /// remote client has signed. Nobody knows who has appended a command without a client.
  bool may_be_of_liar(const Payload& command) const {
    if (const auto submission = submission_in(command))
      return is_liar(submission->client) || command.is<SignedSubmission>();
    return true;
  }

  /// The first commit of a position.
  struct Position {
    ProcessId by = nobody;
    Time at{};
    std::uint64_t record = 0;
    std::uint32_t command = none;  // its number in commands_, or `none` for an empty command
    RememberedValue shown{};
  };

  void see(const Observation&, const ReplicatedLog::Append& e) {
    ++appends_;
    const auto command = add_command({nobody, nobody, e.command});
    last_uses_[command] = std::max(last_uses_[command], positions_.last());
  }
  std::uint32_t add_command(const MessageKey& key) {
    const auto command = commands_.insert(key);
    if (command == last_uses_.size()) last_uses_.push_back(not_committed);
    return command;
  }
  void see(const Observation& o, const ReplicatedLog::Commit& e) {
    if (forgetting.is_due(positions_.size())) forget();
    snapshots_.note_member(o.process);
    auto& last = at_[index(o.process)];
    ++orders_;
    if (e.index != last + 1)
      tally_.broken("LOG-ORDER", o.record, [&] {
        return Violation{"committed-out-of-order",
                         "{} committed position {} at {}, expected position {}",
                         {o.process, e.index, o.at, last + 1}};
      });
    last = std::max(last, e.index);
    auto command = none;
    if (!e.command.empty()) {
      const MessageKey key(nobody, nobody, e.command);
      ++commits_;
      command = commands_.find(key);
      const bool is_excused = has_liars() && may_be_of_liar(e.command);
      excused_ += is_excused;
      if (command == none && !is_excused && forgetting.note_surprise())
        note_forgotten_position(forgetting, tally_, "LOG-NOCREATE");
      else if (command == none && !is_excused)
        tally_.broken("LOG-NOCREATE", o.record, [&] {
          return Violation{"committed-but-not-appended",
                           "{} committed position {} at {}: {}, which nobody had appended",
                           {o.process, e.index, o.at, show(e.command)}};
        });
      if (command == none) command = add_command(key);
      last_uses_[command] = std::max(e.index, positions_.last());
    }
    if (e.index == 0 || e.index > positions_.last() + largest_gap) return;  // LOG-ORDER is violated already
    if (e.index <= positions_.first()) return note_forgotten_position(forgetting, tally_, "LOG-AGREE");
    if (e.index > positions_.last()) positions_.end_at(e.index);
    Position& first = positions_[e.index];
    if (first.by == nobody) return void(first = {o.process, o.at, o.record, command, RememberedValue(e.command)});
    ++agreements_;
    if (first.command != command)
      tally_.broken("LOG-AGREE", o.record, [&] {
        return Violation{
            "different-commands",
            "{} committed position {} at {}: {}, but {} had committed {} there at {}",
            {o.process, e.index, o.at, show_command(e.command), first.by, first.shown.command_text(), first.at}};
      });
  }
  void see(const Observation& o, const ReplicatedLog::Restore& e) {
    snapshots_.note_snapshot(o.process, e.index);
    auto& last = at_[index(o.process)];
    ++orders_;
    if (e.index <= last)
      tally_.broken("LOG-ORDER", o.record, [&] {
        return Violation{"restored-backwards",
                         "{} was restored to position {} at {}, after position {}",
                         {o.process, e.index, o.at, last}};
      });
    last = std::max(last, e.index);
  }

  void forget() {
    const std::size_t before = positions_.size();
    const auto horizon = std::min(snapshots_.horizon(forgetting), positions_.last());
    if (horizon > positions_.first()) {
      for (auto i = positions_.first() + 1; i <= horizon; ++i)
        if (positions_[i].by != nobody) times_of_forgotten_.push_back(positions_[i].at);
      positions_.forget_before(horizon);
      forget_commands();
    }
    forgetting.note_kept(before, positions_.size());
  }
  /// Forgets the commands that only forgotten positions have, and gives the others new numbers.
  void forget_commands() {
    const auto commands = std::exchange(commands_, {});
    const auto last_uses = std::exchange(last_uses_, {});
    for (std::uint32_t i = 0; i < commands.size(); ++i) {
      if (last_uses[i] <= positions_.first()) continue;
      commands_.insert(commands.key(i));
      last_uses_.push_back(last_uses[i]);
    }
    for (auto i = positions_.first() + 1; i <= positions_.last(); ++i) {
      auto& command = positions_[i].command;
      if (command != none) command = commands_.find(commands.key(command));
    }
  }

  static constexpr std::uint64_t not_committed = ~std::uint64_t{0};
  static constexpr auto none = KeyIndex<MessageKey>::none;
  static constexpr std::uint64_t largest_gap = 1 << 20;  // limits the memory if a log commits senseless positions
  const std::uint32_t processes_;
  std::vector<std::uint64_t> at_;         // by process: the last position that it has committed since its last start
  LogSuffix<Position> positions_;         // the first one is position 0, or the last one that counts as forgotten
  KeyIndex<MessageKey> commands_;         // the commands that were appended
  std::vector<std::uint64_t> last_uses_;  // by command: the end of the log when it was last appended or committed
  std::vector<Time> times_of_forgotten_;  // of the first commit of each forgotten position
  SnapshotPositions snapshots_;
  std::uint64_t appends_ = 0, excused_ = 0;
  std::uint64_t orders_ = 0, commits_ = 0, agreements_ = 0;  // how often each property was judged
  Tally tally_;
};

}  // namespace

void replicated_log_checkers() { know_checker<ReplicatedLog, LogChecker>(); }

}  // namespace faultline
