// run_scenario.hpp: runs a scenario once for the command line. Reports are made from the RunResult alone.
#pragma once
#include <atomic>
#include <functional>
#include <map>

#include "check/judge/expected.hpp"
#include "check/judge/judged_run.hpp"
#include "check/measure/judge_limits.hpp"
#include "run/load/load.hpp"
#include "run/system/longest_queue.hpp"
#include "run/system/machine_state.hpp"
#include "run/trace/machine_words.hpp"
#include "sim/recording/replay.hpp"
#include "sim/recording/scheduled.hpp"

namespace faultline {

struct ScenarioRunOptions {
  std::uint64_t seed = 1;
  std::vector<Sink*> sinks;                      ///< each gets every record
  bool measure = false;                          ///< fill in `traffic` and `measured`; always done for limits
  const std::atomic<bool>* stop = nullptr;       ///< the run is interrupted when this is true
  std::function<void(const Simulator&)> before;  ///< called before the run, for each of its simulators
  std::function<void()> between;                 ///< called now and then during a replay
  std::function<void(const Judge&)> after;       ///< called when the run has been judged
  bool explain = false;           ///< look for defaults that dominate a latency; this may take further runs
  std::optional<Time> stop_at{};  ///< the run is interrupted at this simulated time
  std::uint64_t most_events = ~std::uint64_t{0};     ///< a run with more events ends with EndReason::Limit
  std::function<void(Simulator&)> between_events{};  ///< as in JudgedRunOptions
  const Scenario* amendable = nullptr;  ///< the object that `between_events` amends; it replaces Loaded::scenario
};

/// The messages of one type that one module sent. `message` is the innermost message of a protocol that they carry, for
/// example TwoPhaseCommit::Vote in a message of a link. It is `type` if they carry none.
struct Traffic {
  std::string module, type, message;
  std::uint64_t sent = 0, bytes = 0;
};

struct RunResult : JudgedRun {
  std::uint64_t seed = 0;
  Verdict verdict = Verdict::Inconclusive;
  bool expected = false;               ///< the run is as the scenario expects
  std::vector<std::string> surprises;  ///< a sentence for each difference
  std::vector<LimitFinding> limits;    ///< one for each limit of the scenario; none if the run was interrupted
  std::vector<Traffic> traffic;
  std::optional<Measurements> measured;
  std::map<std::string, std::uint64_t> unreadable;  ///< the number of unreadable messages, by reason
  double real_seconds = 0;
  bool is_damaged = false;                   ///< a part of a recording is lost, and may have a violation
  std::vector<std::string> costly_defaults;  ///< a sentence for each default that dominates a latency
  MachineNames machine_names{};
  std::vector<MachineSummary> machines{};       ///< only if the run was measured
  std::string history_explanation{};            ///< of machines whose history is wrong, as `history check` gives it
  std::optional<LongestQueue> longest_queue{};  ///< only if the run was measured, and has no real programs
};

/// Requests that had no answer when the run ended, though their processes were up.
struct Unanswered {
  std::uint64_t requests = 0;
  Time since{};  ///< when the first of them was made
};
Unanswered unanswered(const RunResult&);

/// Runs the scenario with the seed of the options, and judges the run. Throws MachineCannotStart.
RunResult run_scenario(const Loaded&, const ScenarioRunOptions&);

struct Replayed {
  RunResult result;                              ///< without findings if there is a divergence
  std::optional<ReplayDivergence> divergence;    ///< the replay did something else than was recorded
  std::variant<Schedule, std::string> schedule;  ///< or why there is none
};
/// Replays the recordings of all processes, in order, and judges the run. The scenario is that of the recordings.
Replayed replay_run(const Loaded&, std::vector<Recording>, const ScenarioRunOptions&);

/// Fills in verdict, expected, surprises and limits from the findings and the measurements.
void judge_against(const Expect&, RunResult&);

/// The exit code of the program for this result.
int exit_code(const RunResult&);

}  // namespace faultline
