// real_trial.hpp: one run in a worker. A run of real programs takes seconds, so it can be given up.
#pragma once
#include "faults/process/workers.hpp"
#include "faults/workers/real_course.hpp"
#include "faults/workers/snapshot_usage.hpp"
#include "faults/workers/trial.hpp"

namespace faultline {

/// The limits of a worker that runs real programs. They hold for the simulator, and not for the programs.
WorkLimits limits_for_real_programs();

/// Why a run of real programs has no verdict, if it has ended its worker. The programs are not to blame for that.
OpenResult open_result_of(const Answer&);

/// Gives the task to an idle worker. Calls `goes_on` ten times a second, and returns nothing if that returns false.
std::optional<Answer> ask_worker(Workers&, const std::string& task, const std::function<bool()>& goes_on);
/// Does the same with a new worker.
std::optional<Answer> answer_of_worker(const std::function<std::string()>& work, const std::function<bool()>& goes_on);

struct RealTrial {
  std::vector<Failure> failures{};
  std::vector<Time> times{};  ///< of the failures; the end of the run for one that has no time
  std::optional<OpenResult> open{};
  std::uint64_t digest = 0, events = 0;
  std::vector<bool> had_effect{};  ///< by line of the plan
  std::vector<std::string> host_files{};
  RealCourse course{};
  std::vector<Failure> suspected{};
  bool is_beyond_ext4 = false;
  std::uint64_t work = 0;  ///< the sum of Equipment::work(); only with host processes
  SnapshotUsage snapshots{};
};

/// Runs the scenario in this process. Overrides the options `plan` and `sink`.
RealTrial try_with_course(const Scenario&, TrialOptions);

/// Of the given options, only `properties`, `liveness` and `counts_inconclusive` count.
TrialOptions options_for_real_programs(const Scenario&, const TrialOptions& given);
/// Decodes a worker's answer. A worker that has failed yields an open result.
std::optional<RealTrial> real_trial_in(const std::optional<Answer>&);

/// Tries the scenario in a new worker, with options_for_real_programs().
std::optional<RealTrial> try_real_programs(const Scenario&, const TrialOptions&, const std::function<bool()>& goes_on);

/// Tries the scenario in a worker, so that a run which ends its process gives a failure (CRASH, HANG, MEMORY).
/// Throws LackOfMemory if the system gives the worker less memory than its limit.
/// Returns nothing if `goes_on` has ended the run.
std::optional<Trial> try_in_worker(const Scenario&, const TrialOptions&, const std::function<bool()>& goes_on);

}  // namespace faultline
