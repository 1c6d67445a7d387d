// Rotating Byzantine Leader Detection, CGR Algorithm 2.10.
//
// Model: fail-arbitrary. Guarantees BLD1-BLD3 for N > 3f.
// Cost: N^2 messages and at most 2 steps for each change of the leader.
//
// A process joins more than f complaints, because one of them is honest. It changes the leader after more than 2f
// complaints, because every correct process then gets more than f of them.
//
// Difference from the book: a process keeps the complaints of later rounds, because they may arrive early.
#include "protocols/byzantine/consensus_ports.hpp"
#include "protocols/byzantine/ports.hpp"
#include "protocols/byzantine/quorum.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {

struct RotatingByzantineLeaderDetection {
  using Port = ByzantineLeaderDetector;
  static constexpr About about{.title = "Rotating Byzantine Leader Detection",
                               .source = "CGR Algorithm 2.10",
                               .model = Model::FailArbitrary,
                               .tolerates = "(N - 1) / 3",
                               .liars = "(N - 1) / 3",
                               .messages = "N^2",
                               .steps = "2",
                               .needs = Needs::Fair | Needs::Tolerated,
                               .summary = "The processes lead in turn. More than 2f complaints end a turn."};

  struct Complaint {
    std::uint64_t round;
  };
  using Messages = types<Complaint>;

  Use<AuthenticatedLink> al;
  std::uint64_t round = 1;
  std::map<std::uint64_t, std::set<ProcessId>> complainlist;  // by round
  bool complained = false;

  void on(Context& bld, const Start&) { bld.trigger(Port::Trust{byzantine::leader_of(bld, round)}); }
  void on(Context& bld, const Port::Complain& e) {
    if (e.leader == byzantine::leader_of(bld, round)) complain(bld);
  }
  void complain(Context& bld) {
    if (!std::exchange(complained, true)) send_to_all(bld, al, Complaint{round});
  }
  void on(Context&, const AuthenticatedLink::Deliver& e, const Complaint& m) {
    if (m.round >= round) complainlist[m.round].insert(e.from);
  }
  bool upon(Context& bld) {
    const std::size_t f = byzantine::liars(bld.N()), complaints = complainlist[round].size();
    if (complaints > f) complain(bld);
    if (complaints <= 2 * f) return false;
    complainlist.erase(round++);
    complained = false;
    bld.trigger(Port::Trust{byzantine::leader_of(bld, round)});
    return true;
  }
};

template const Algorithm& algorithm<RotatingByzantineLeaderDetection>();

}  // namespace faultline
