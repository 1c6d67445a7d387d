// judged_run.hpp: runs a scenario and judges it. All commands do that here, so that they agree on every run.
//
// A liveness property says that something happens in the end, but a run ends at some time. So a property may look
// violated or inconclusive only because the run was too short. An extension then decides it: the same run goes on, but
// clients make no new requests, and no new fault begins. If something is still missing at the end of the extension, it
// is a violation. The digest, the trace, the counts and the faults are those of the run without its extension.
#pragma once
#include <atomic>

#include "check/judge/judge.hpp"
#include "sim/engine/simulator.hpp"
#include "sim/recording/replay.hpp"

namespace faultline {

/// The liveness findings for which a run is extended.
enum class GoOn : std::uint8_t {
  Never,
  IfViolated,  ///< only those that would be Violated; this is faster
  IfOpen,      ///< also those that are Inconclusive because the run was too short
};

/// An event can take milliseconds, for example if invariants need a copy of a large state after each step.
inline constexpr std::uint64_t events_per_heartbeat = 1'000;

struct JudgedRunOptions {
  GoOn go_on = GoOn::IfOpen;
  Judge::Depth depth = Judge::Depth::All;
  std::uint64_t most_search = RunFacts{}.most_search;   ///< steps of the search for an order of operations
  std::uint64_t most_events = ~std::uint64_t{0};        ///< a run with more events ends with EndReason::Limit
  bool check_determinism = false;                       ///< runs every step on two copies of its process
  bool plan = true;                                     ///< fill in `faults` and `plan`
  Sink* sink = nullptr;                                 ///< gets every record
  const std::atomic<bool>* stop = nullptr;              ///< the run is interrupted when this is true
  std::function<void(const Simulator&)> before{};       ///< called before the run, for each of its simulators
  std::function<void(const Simulator&)> after_event{};  ///< called after every event, but not if there is a schedule
  std::function<void(const Judge&)> after{};            ///< called when the run has been judged
  bool clocks_run = false;                              ///< see RunOptions
  SentTypes* sent_types = nullptr;                      ///< see RunOptions
  /// Called after `after_event`. It may call Simulator::amend(), and the result is then that of the other scenario.
  std::function<void(Simulator&)> between_events{};
  void (*heartbeat)() = nullptr;  ///< called after every `events_per_heartbeat` events, also in extensions
  /// Called for each process when the run has ended, with the simulator that has it.
  std::function<void(const Simulator&, ProcessId)> at_end{};
};

struct JudgedRun {
  JudgedRun();  // these are not inline, so that the header needs no fault type
  JudgedRun(const JudgedRun&);
  JudgedRun(JudgedRun&&) noexcept;
  JudgedRun& operator=(const JudgedRun&);
  JudgedRun& operator=(JudgedRun&&) noexcept;
  ~JudgedRun();

  std::vector<Finding> findings;
  EndReason ended{};
  std::string failure;       ///< the message of the exception that a handler threw
  FailureCode failure_code;  ///< why the run failed, if it did
  RunCounts counts;
  RunFacts facts;
  std::vector<FaultReport> faults;
  std::vector<Fault> plan;  ///< as resolved
  std::uint64_t digest = 0;
  std::optional<Time> went_on_until;           ///< the end of the extension, if there was one
  MarkCounts marks{};                          ///< of the processes that do not lie
  std::vector<std::uint64_t> fault_effects{};  ///< by line of the plan; also without JudgedRunOptions::plan
};

/// Runs the scenario with its own seed. Throws std::invalid_argument if it does not fit its protocol.
JudgedRun judged_run(const Scenario&, Deployment, const JudgedRunOptions& = {});

/// As judged_run(), but the run ends at `stop`, which is at most Scenario::until. It is not extended. A lower
/// `until` would give another run, because the finale of machines moves.
JudgedRun judged_run_up_to(Time stop, const Scenario&, const Deployment&, const JudgedRunOptions&);

struct JudgedReplay {
  JudgedRun run;                                 ///< empty if there is a divergence
  std::optional<ReplayDivergence> divergence;    ///< the replay did something else than was recorded
  std::variant<Schedule, std::string> schedule;  ///< or why there is none
};
/// Replays the recordings of all processes, in order, and judges the run. It is not extended. Of the options, `sink`,
/// `stop`, `before` and `after` have an effect. Calls `between` now and then.
JudgedReplay judged_replay(const Scenario&, Deployment, std::vector<Recording>, const JudgedRunOptions&,
                           const std::function<void()>& between = {});

/// Makes violated liveness properties inconclusive, because the run ended before its time.
void excuse_unfinished(std::vector<Finding>&);

}  // namespace faultline
