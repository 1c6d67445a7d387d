// The checker of snapshots. It judges SNAP-TERM and, if the port promises them, SNAP-CUT and SNAP-TOTAL.
//
// SNAP-TOTAL is judged for each balance and for each channel, because a process that has crashed records nothing, and
// so the parts of its snapshots have no known sum. If all balances and channels are right, no money is missing and none
// counts twice. Memory: one entry for each transfer.
#include "check/goals.hpp"
#include "protocols/clocks/snapshot.hpp"

namespace faultline {
namespace {

template <class Port> class SnapshotChecker final : public Checker {
 public:
  explicit SnapshotChecker(std::uint32_t processes)
      : processes_(processes),
        balances_(processes, snapshots::opening),
        has_transfers_(processes) {}

  void see(const Observation& o) override {
    ++now_;
    if (auto* e = o.as<typename Port::Recorded>()) recorded(o, *e);
    else if (auto* e = o.as<typename Port::RecordedChannel>()) recorded_channel(o, *e);
    else if (!is_consistent) return;
    else if (auto* e = o.as<typename Port::Sent>()) sent(o, *e);
    else if (auto* e = o.as<typename Port::Received>()) received(o, *e);
  }

  Tally finish(const RunFacts& run) override {
    judge_termination(run);
    if constexpr (is_consistent)
      for (const auto& [id, snapshot] : snapshots_) {
        judge_cut(id, snapshot);
        judge_channels(id, snapshot);
      }
    return std::move(tally_);
  }

 private:
  static constexpr bool is_consistent = promises(Port::properties, "SNAP-TOTAL");
  using Id = snapshots::Id;
  /// The money of one transfer. `sent` and `received` are positions in the run; 0: not received yet.
  struct Transfer {
    ProcessId to;
    std::uint64_t amount;
    std::uint64_t sent, received = 0;
    Time arrived{};
    std::uint64_t record = 0;  // of the arrival
  };
  struct Channel {
    std::uint64_t amount;
    Time at;
    std::uint64_t record;
  };
  /// The part of a snapshot that one process has recorded.
  struct Part {
    std::uint64_t position;  // of the recording in the run
    Time at;
    std::uint64_t record;
    std::map<ProcessId, Channel> channels{};  // by sender
  };
  using Snapshot = std::map<ProcessId, Part>;

  static std::string text(const Id& id) { return "snapshot " + std::to_string(id.number) + " of " + name(id.by); }

  // ---- during the run
  void sent(const Observation& o, const typename Port::Sent& e) {
    transfers_.insert_or_assign({o.process, e.number}, Transfer{e.to, e.amount, now_});
    balances_[index(o.process)] -= e.amount;
    has_transfers_[index(o.process)] = true;
  }
  void received(const Observation& o, const typename Port::Received& e) {
    const auto transfer = transfers_.find({e.from, e.number});
    const bool is_right = transfer != transfers_.end() && transfer->second.to == o.process &&
                          transfer->second.amount == e.amount && transfer->second.received == 0;
    if (!is_right)
      return tally_.broken("SNAP-TOTAL", o.record, [&] {
        return Violation{"received-but-not-sent",
                         "{} received {} at {} as transfer {} of {}, which is not on its way",
                         {o.process, e.amount, o.at, e.number, e.from}};
      });
    transfer->second.received = now_;
    transfer->second.arrived = o.at;
    transfer->second.record = o.record;
    balances_[index(o.process)] += e.amount;
    has_transfers_[index(o.process)] = true;
  }
  void recorded(const Observation& o, const typename Port::Recorded& e) {
    snapshots_[e.snapshot].emplace(o.process, Part{now_, o.at, o.record});
    if (!is_consistent || !has_transfers_[index(o.process)]) return;
    const std::uint64_t balance = balances_[index(o.process)];
    tally_.judged("SNAP-TOTAL");
    if (e.balance == balance) return;
    tally_.broken("SNAP-TOTAL", o.record, [&] {
      return Violation{"wrong-balance",
                       "{} recorded a balance of {} at {} for {}, and had {}",
                       {o.process, e.balance, o.at, text(e.snapshot), balance}};
    });
  }
  void recorded_channel(const Observation& o, const typename Port::RecordedChannel& e) {
    const auto part = snapshots_[e.snapshot].find(o.process);
    if (part != snapshots_[e.snapshot].end()) part->second.channels.emplace(e.from, Channel{e.amount, o.at, o.record});
  }

  // ---- at the end
  /// Everything is expected after the last recording of a balance, because only then have all markers been sent.
  void judge_termination(const RunFacts& run) {
    Goals goals(tally_, run, "SNAP-TERM");
    for (const auto& [id, snapshot] : snapshots_) {
      Time last{};
      bool is_begun = false;  // by a correct process
      for (const auto& [p, part] : snapshot) {
        last = std::max(last, part.at);
        is_begun = is_begun || is_correct(run, p);
      }
      if (!is_begun) continue;
      for (std::uint32_t q = 0; q < processes_; ++q)
        if (is_correct(run, ProcessId{q})) judge_part(goals, run, id, snapshot, ProcessId{q}, last);
    }
    goals.close("no correct process recorded anything");
  }
  void judge_part(Goals& goals, const RunFacts& run, const Id& id, const Snapshot& snapshot, ProcessId q, Time last) {
    const auto part = snapshot.find(q);
    const auto record = snapshot.begin()->second.record;
    if (part == snapshot.end())
      return goals.add(last, false, record, [&] {
        return Violation{
            "never-recorded", "{} never recorded its balance for {}, which began before {}", {q, text(id), last}};
      });
    for (std::uint32_t p = 0; p < processes_; ++p) {
      if (!is_correct(run, ProcessId{p})) continue;
      goals.add(last, part->second.channels.contains(ProcessId{p}), record, [&] {
        return Violation{"channel-never-recorded",
                         "{} never recorded the money on its way from {} for {}, which began before {}",
                         {q, ProcessId{p}, text(id), last}};
      });
    }
  }

  /// Compares each transfer that a recorded balance has received with the recorded balance of its sender.
  void judge_cut(const Id& id, const Snapshot& snapshot) {
    for (const auto& [key, transfer] : transfers_) {
      const ProcessId from = key.first;
      const auto sender = snapshot.find(from), receiver = snapshot.find(transfer.to);
      if (sender == snapshot.end() || receiver == snapshot.end()) continue;
      if (transfer.received == 0 || transfer.received > receiver->second.position) continue;
      tally_.judged("SNAP-CUT");
      if (transfer.sent < sender->second.position) continue;
      tally_.broken("SNAP-CUT", receiver->second.record, [&] {
        return Violation{"received-before-sent",
                         "{} recorded its balance at {} for {} with {} that it had received from {} at {}, and {} had "
                         "recorded its balance at {}, before it sent them",
                         {transfer.to, receiver->second.at, text(id), transfer.amount, from, transfer.arrived, from,
                          sender->second.at}};
      });
    }
  }
  /// Compares the money that each process has recorded on a channel with the money that was on it: sent before its
  /// sender recorded, and not received before its receiver recorded.
  void judge_channels(const Id& id, const Snapshot& snapshot) {
    std::map<std::pair<ProcessId, ProcessId>, std::uint64_t> on_its_way;  // by sender and receiver
    for (const auto& [key, transfer] : transfers_) {
      const auto sender = snapshot.find(key.first), receiver = snapshot.find(transfer.to);
      if (sender == snapshot.end() || receiver == snapshot.end()) continue;
      const bool has_arrived = transfer.received != 0 && transfer.received < receiver->second.position;
      const bool is_on_its_way = transfer.sent < sender->second.position && !has_arrived;
      on_its_way[{key.first, transfer.to}] += is_on_its_way ? transfer.amount : 0;
    }
    for (const auto& [channel, amount] : on_its_way) {
      const auto [from, to] = channel;
      const auto& channels = snapshot.at(to).channels;
      const auto recorded = channels.find(from);
      if (recorded == channels.end()) continue;
      tally_.judged("SNAP-TOTAL");
      if (recorded->second.amount == amount) continue;
      tally_.broken("SNAP-TOTAL", recorded->second.record, [&] {
        return Violation{recorded->second.amount < amount ? "money-missing" : "money-counted-twice",
                         "{} recorded {} on the way from {} at {} for {}, but {} were on the way",
                         {to, recorded->second.amount, from, recorded->second.at, text(id), amount}};
      });
    }
  }

  const std::uint32_t processes_;
  std::uint64_t now_ = 0;                                              // position in the run
  std::map<std::pair<ProcessId, std::uint64_t>, Transfer> transfers_;  // by sender and number
  std::vector<std::uint64_t> balances_;                                // by process
  std::vector<bool> has_transfers_;                                    // by process
  std::map<Id, Snapshot> snapshots_;
  Tally tally_;
};

}  // namespace

void snapshots_checkers() { know_checkers_of<SnapshotChecker, BankSnapshot, ConsistentBankSnapshot>(); }

}  // namespace faultline
