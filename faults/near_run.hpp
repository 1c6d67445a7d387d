// near_run.hpp: all runs that differ from the run of a scenario in a few choices.
//
// A search of all states is out of reach for most scenarios. But a failure is often near a run that has nearly failed,
// such as the run of a regression test. A *change* is one of these:
//
// - A message to another process arrives at once, or just after the next step of its receiver, or after its 2nd, 3rd,
//   4th, 8th, 16th, ... step from now.
// - Such a message is lost.
// - A process crashes after one of its steps. It stays down, or it restarts at once.
//
// Each change is one more line of the fault plan. All other choices stay as they are, because random numbers have keys.
#pragma once
#include "check/check.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

struct NearRunOptions {
  std::uint32_t changes = 0;
  std::uint32_t crashes = 0, restarts = 0, losses = 0;  ///< how many of the changes may be of these kinds
  /// Is called before each run. The search ends if it returns false.
  std::function<bool(std::uint64_t runs, std::uint32_t changes)> go_on{};
  std::vector<ProcessId> spared{};  ///< no change crashes these processes
  Time from{};                      ///< no change is earlier
};

struct NearRuns {
  std::uint64_t runs = 0;
  std::uint64_t not_synchronous = 0;  ///< runs that do not count, because a change broke a bound on delays
  std::uint64_t inconclusive = 0;
  std::optional<Finding> doubt{};  ///< the reason of the first inconclusive run
  bool is_interrupted = false;
  std::optional<Finding> violation{};  ///< of a run with the fewest changes
  Scenario scenario{};                 ///< of the violation, or else of the doubt; its last faults are the changes
  bool is_ok() const { return !violation && !is_interrupted && inconclusive + not_synchronous < runs; }
};

/// Throws std::invalid_argument if the scenario lists the order of its events.
NearRuns try_near_runs(const Scenario&, const NearRunOptions&);

}  // namespace faultline
