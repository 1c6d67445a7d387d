// Bully Election: Garcia-Molina, "Elections in a Distributed Computing System", IEEE Transactions on Computers, 1982.
//
// Model: synchronous, crash-stop. Guarantees LE1 and LE2 for f < N if a round trip takes less than `timeout`. A process
// that holds an election asks all processes of higher rank. If none responds in time, it announces itself as the
// coordinator. A process that responds holds an election of its own.
// Cost: O(N^2) messages if each process holds one election, and no messages of its own while the coordinator is up.
//
// Differences from the paper:
// - This is the usual textbook form with three messages. The winner does not halt the other processes and distributes
//   no tasks, so there is no reorganization phase.
// - A failure detector reports the crash of the coordinator.
// - The coordinator responds to an election with its announcement, and holds no new election.
// - Crashes are permanent. In the paper a restarted process replaces a live coordinator of lower rank, which LE2
//   forbids; see BullyWithRecovery.
#include "protocols/detectors/ports.hpp"
#include "protocols/links/ports.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {
using namespace std::chrono_literals;

struct BullyElection {
  using Port = LeaderElection;
  static constexpr About about{
      .title = "Bully Election",
      .source = "Garcia-Molina, Elections in a Distributed Computing System, 1982",
      .model = Model::Synchronous,
      .tolerates = "N - 1",
      .needs = Needs::Synchrony | Needs::OneCorrect,
      .outside = {{.without = {Assumption::Stop},
                   .why = "only a restarted process becomes a second leader, and LE-ACC counts it as crashed"}},
      .summary = "A process becomes the leader if no process of higher rank responds to its election in time.",
      .hooks = {.upon = true, .leader = true, .problem = true, .synchrony_bound = true},
      .known_as = "Bully algorithm, Bully"};

  struct Election {};
  struct Answer {};
  struct Coordinator {};
  using Messages = types<Election, Answer, Coordinator>;
  struct NoAnswer {
    std::uint64_t election;
  };
  struct NoCoordinator {
    std::uint64_t election;
  };
  using Timers = types<NoAnswer, NoCoordinator>;
  enum class Phase : std::uint8_t { Normal, AwaitingAnswer, AwaitingCoordinator };

  Use<PerfectLink> pl;
  Shared<PerfectFailureDetector> detector;
  Param<Duration> timeout{100ms, "How long a process waits for an answer. It must be longer than a round trip."};
  Phase phase = Phase::Normal;
  std::uint64_t elections = 0;  // held by this process
  std::optional<ProcessId> coordinator;
  std::set<ProcessId> crashed;

  void on(Context& le, const Start&) { hold_election(le); }
  void on(Context&, const PerfectFailureDetector::Crash& e) { crashed.insert(e.process); }
  bool upon(Context& le) {
    if (phase != Phase::Normal || !coordinator || coordinator == le.self() || !crashed.contains(*coordinator))
      return false;
    hold_election(le);
    return true;
  }
  void on(Context& le, const PerfectLink::Deliver& e, const Election&) {
    if (coordinator == le.self()) return le.trigger(pl, PerfectLink::Send{e.from, Coordinator{}});
    le.trigger(pl, PerfectLink::Send{e.from, Answer{}});
    if (phase == Phase::Normal) hold_election(le);
  }
  void on(Context& le, const PerfectLink::Deliver&, const Answer&) {
    if (phase != Phase::AwaitingAnswer) return;
    phase = Phase::AwaitingCoordinator;
    le.set_timer(2 * *timeout, NoCoordinator{elections});  // the sender's own election, and its announcement
  }
  void on(Context& le, const PerfectLink::Deliver& e, const Coordinator&) {
    if (e.from > le.self()) follow(le, e.from);
    else hold_election(le);  // only outside the system model
  }
  void on(Context& le, const NoAnswer& timer) {
    if (phase == Phase::AwaitingAnswer && timer.election == elections) announce(le);
  }
  void on(Context& le, const NoCoordinator& timer) {
    if (phase == Phase::AwaitingCoordinator && timer.election == elections) hold_election(le);
  }
  void on(Context& le, const Joined&) {
    if (coordinator) le.trigger(LeaderElection::Leader{*coordinator});
  }

  void hold_election(Context& le) {
    if (le.self() == le.processes().back()) return announce(le);
    phase = Phase::AwaitingAnswer;
    for (ProcessId q : le.processes())
      if (q > le.self() && !crashed.contains(q)) le.trigger(pl, PerfectLink::Send{q, Election{}});
    le.set_timer(timeout, NoAnswer{++elections});
  }
  void announce(Context& le) {
    follow(le, le.self());
    for (ProcessId q : le.processes())
      if (q < le.self()) le.trigger(pl, PerfectLink::Send{q, Coordinator{}});
  }
  void follow(Context& le, ProcessId winner) {
    phase = Phase::Normal;
    if (coordinator != winner) le.trigger(LeaderElection::Leader{winner});
    coordinator = winner;
  }

  std::optional<ProcessId> leader() const { return coordinator; }
  /// The longest message delay with which an election and its answer fit into the timeout.
  std::optional<Duration> synchrony_bound() const { return (*timeout - 1ns) / 2; }
  std::optional<std::string> problem(std::uint32_t) const {
    if (*timeout <= 0s) return "BullyElection.timeout must be above 0";
    return {};
  }
};

template const Algorithm& algorithm<BullyElection>();

}  // namespace faultline
