// Byzantine Leader-Based Epoch-Change, CGR Algorithm 5.15.
//
// Model: fail-arbitrary. Guarantees BEC1-BEC3 for N > 3f.
// Cost: N^2 messages and at most 2 steps for each change of the epoch, and those of the leader detector.
//
// Difference from the book: a process there asks for a new epoch whenever its detector trusts another process than the
// leader of the epoch. That is also true of a detector that is only late. Here the process counts the leaders that its
// detector has trusted, and asks only if the detector is ahead of the epochs.
#include "protocols/byzantine/consensus_ports.hpp"
#include "protocols/byzantine/ports.hpp"
#include "protocols/byzantine/quorum.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {

struct ByzantineLeaderBasedEpochChange {
  using Port = ByzantineEpochChange;
  static constexpr About about{.title = "Byzantine Leader-Based Epoch-Change",
                               .source = "CGR Algorithm 5.15",
                               .model = Model::FailArbitrary,
                               .tolerates = "(N - 1) / 3",
                               .liars = "(N - 1) / 3",
                               .messages = "2 * N^2",
                               .steps = "4",
                               .needs = Needs::Fair | Needs::Tolerated,
                               .summary = "Starts the next epoch when more than 2f processes have asked for it."};

  struct NewEpoch {
    std::uint64_t ts;
  };
  using Messages = types<NewEpoch>;

  Use<AuthenticatedLink> al;
  Use<ByzantineLeaderDetector> bld;
  std::uint64_t lastts = 1, nextts = 1;
  std::uint64_t trusted = 0;                              // the number of leaders that the detector has trusted
  std::map<std::uint64_t, std::set<ProcessId>> newepoch;  // by timestamp
  bool has_complaint = false;                             // that waits until the detector has reached this epoch

  void on(Context& bec, const Start&) { start_epoch(bec); }
  void on(Context&, const Port::Complain&) { has_complaint = true; }
  void on(Context&, const ByzantineLeaderDetector::Trust&) { ++trusted; }
  void on(Context&, const AuthenticatedLink::Deliver& e, const NewEpoch& m) {
    if (m.ts > lastts) newepoch[m.ts].insert(e.from);
  }
  bool upon(Context& bec) {
    if (trusted == lastts && std::exchange(has_complaint, false))
      bec.trigger(bld, ByzantineLeaderDetector::Complain{byzantine::leader_of(bec, lastts)});
    const std::size_t f = byzantine::liars(bec.N()), asking = newepoch[lastts + 1].size();
    if (nextts == lastts && (trusted > lastts || asking > f)) send_to_all(bec, al, NewEpoch{++nextts});
    if (asking <= 2 * f) return false;
    newepoch.erase(++lastts);
    start_epoch(bec);
    return true;
  }
  void start_epoch(Context& bec) {
    has_complaint = false;
    bec.trigger(Port::StartEpoch{lastts, byzantine::leader_of(bec, lastts)});
  }
};

template const Algorithm& algorithm<ByzantineLeaderBasedEpochChange>();

}  // namespace faultline
