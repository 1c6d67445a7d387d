// Bully Election with restarts: Garcia-Molina, "Elections in a Distributed Computing System", IEEE Transactions on
// Computers, 1982.
//
// Model: fail-recovery without stable storage, fair-loss links. Guarantees ELD1, ELD2 and BU1 once round trips stay
// shorter than `timeout`. A process holds an election when it starts, restarts or misses its coordinator. It wins if no
// process of higher rank responds, so a restarted process replaces a live coordinator of lower rank.
// Cost: O(N^2) messages if each process holds one election, and up to N - 1 in each period.
//
// Differences from the paper:
// - This is the usual textbook form with three messages. The winner does not halt the other processes first, so two
//   can lead for a moment.
// - The coordinator repeats its announcement in each period, instead of asking the others for their state.
#include "protocols/detectors/ports.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {
using namespace std::chrono_literals;

struct BullyWithRecovery {
  using Port = EventualLeaderDetector;
  static constexpr About about{.title = "Bully Election with Recovery",
                               .source = "Garcia-Molina, Elections in a Distributed Computing System, 1982",
                               .model = Model::FailRecovery,
                               .tolerates = "N - 1",
                               .needs = Needs::Gst | Needs::OneCorrect,
                               .summary = "The live process of highest rank leads, and takes over when it restarts.",
                               .hooks = {.leader = true, .problem = true, .synchrony_bound = true},
                               .is_only_outermost = true};
  static constexpr Property properties[] = {
      {"BU1", "HIGHEST-LEADS", PropertyKind::Liveness,
       "Eventually every correct process trusts the correct process of highest rank."}};

  struct Election {};
  struct Answer {};
  struct Coordinator {};
  using Messages = types<Election, Answer, Coordinator>;
  struct Timeout {
    std::uint64_t wait;
  };
  using Timers = types<Timeout>;
  enum class Phase : std::uint8_t { AwaitingAnswer, AwaitingCoordinator, Following, Leading };

  Param<Duration> timeout{100ms,
                          "How long a process waits for an answer, and the period of the announcements. It must be "
                          "longer than a round trip."};
  Phase phase{};
  std::uint64_t waits = 0;  // only the last timer counts
  std::optional<ProcessId> coordinator;

  void on(Context& omega, const Start&) { hold_election(omega); }
  void on(Context& omega, ProcessId from, const Election&) {
    if (phase == Phase::Leading) omega.send(from, Coordinator{});
    else omega.send(from, Answer{});
  }
  void on(Context& omega, ProcessId, const Answer&) {
    if (phase == Phase::AwaitingAnswer) enter(omega, Phase::AwaitingCoordinator, 2 * *timeout);
  }
  void on(Context& omega, ProcessId from, const Coordinator&) {
    if (phase == Phase::Following && from < coordinator) return;
    trust(omega, from);
    enter(omega, Phase::Following, 2 * *timeout);
  }
  void on(Context& omega, const Timeout& timer) {
    if (timer.wait != waits) return;
    if (phase == Phase::AwaitingAnswer || phase == Phase::Leading) announce(omega);
    else hold_election(omega);
  }
  void on(Context& omega, const Joined&) {
    if (coordinator) omega.trigger(EventualLeaderDetector::Trust{*coordinator});
  }

  void hold_election(Context& omega) {
    if (omega.self() == omega.processes().back()) return announce(omega);
    for (const ProcessId q : omega.processes())
      if (q > omega.self()) omega.send(q, Election{});
    enter(omega, Phase::AwaitingAnswer, timeout);
  }
  void announce(Context& omega) {
    trust(omega, omega.self());
    for (const ProcessId q : omega.processes())
      if (q < omega.self()) omega.send(q, Coordinator{});
    enter(omega, Phase::Leading, timeout);
  }
  void enter(Context& omega, Phase next, Duration wait) {
    phase = next;
    omega.set_timer(wait, Timeout{++waits});
  }
  void trust(Context& omega, ProcessId winner) {
    if (std::exchange(coordinator, winner) != winner) omega.trigger(EventualLeaderDetector::Trust{winner});
  }

  std::optional<ProcessId> leader() const { return coordinator; }
  std::optional<Duration> synchrony_bound() const { return (*timeout - 1ns) / 2; }
  std::optional<std::string> problem(std::uint32_t) const {
    if (*timeout <= 0s) return "BullyWithRecovery.timeout must be above 0";
    return {};
  }
};

template const Algorithm& algorithm<BullyWithRecovery>();

}  // namespace faultline
