// shrink.hpp: makes a failing scenario as small and simple as possible. It keeps its failure.
#pragma once
#include <chrono>

#include "faults/workers/snapshot_usage.hpp"
#include "faults/workers/trial.hpp"

namespace faultline {

struct TargetDescription;

/// ShrinkOptions::least_trials if the user sets no time: enough to remove the needless faults of a generated plan.
inline constexpr std::uint64_t default_least_trials = 20;

struct ShrinkOptions {
  std::chrono::milliseconds time{60'000};  ///< the longest real time that it may take
  const std::atomic<bool>* stop = nullptr;
  std::function<void(const Scenario&, std::uint64_t trials)> progress{};  ///< called after each successful change
  std::uint64_t most_trials = ~std::uint64_t{0};  ///< a limit of runs; unlike `time`, it is the same on every machine
  std::vector<ProcessId> spared{};                ///< no change removes these processes, or makes a crash hit them
  const TargetDescription* target = nullptr;      ///< default: describe_target() of the scenario
  std::optional<std::uint64_t> digest{};          ///< of the run that showed the failure, for Shrunk::second_run
  std::vector<std::string> host_files{};          ///< that this run read
  std::function<void()> waiting{};                ///< called ten times a second while host processes run
  std::uint64_t snapshot_memory = default_snapshot_memory;  ///< bytes per worker; 0 turns snapshots off
  /// Runs the result from the start, and returns its digest if it has the failure. A caller that needs such a run
  /// anyway saves the one with which shrinking confirms a result of host processes.
  std::function<std::optional<std::uint64_t>(const Scenario&, const Failure&)> replay{};
  std::uint64_t least_trials = 0;  ///< `time` does not end the shrinking before so many runs
};

/// How the same scenario went when it ran again. Only runs of real programs are repeated.
enum class SecondRun : std::uint8_t { NotTried, Exactly, WithOtherDigest, WithoutFailure };

struct Shrunk {
  Scenario scenario;  ///< expects its violation
  Failure failure;    ///< of the smaller scenario
  std::uint64_t trials = 0;
  std::uint64_t events_before = 0, events_after = 0;
  bool finished = false;  ///< false if a limit was reached or `stop` became true before all changes were tried
  SecondRun second_run = SecondRun::NotTried;
  std::vector<std::string> host_files{};  ///< that real programs have read
  SnapshotUsage snapshots{};
};

/// Applies the target's passes (shrinking/driver.hpp), which remove faults, requests and processes, shorten times and
/// simplify settings. The result has the same bug (Failure::has_signature_of), and no more events than the given
/// scenario, unless that one finishes early or preempts threads.
/// Throws std::invalid_argument if the scenario does not have the failure. For host processes with a known digest,
/// Shrunk::second_run reports that instead.
Shrunk shrink(const Scenario&, const Failure&, const ShrinkOptions& = {});

// ---- single changes

/// Removes a process, and all lines that name only this process. The ids of later processes become smaller by one.
Scenario without_process(const Scenario&, ProcessId);
/// Gives the field with that number its default value, if it is a flag or a change that the fault makes. A fault needs
/// at least one change, so the last one stays.
void leave_out(Fault&, std::size_t number);
/// Returns lies that are simpler than this one, the simplest first. Nothing if the fault is no lie.
std::vector<LieFault> simpler_lies(const Fault&);
/// Returns a workload with a line for each request of the run, and the values that its fields had.
std::vector<Work> spelled_out(const Scenario&);
/// Replaces random losses by a fault for each message that was lost in the run.
Scenario with_losses_named(const Scenario&);
/// The nearest value with that many digits. Example: 123456 us with 2 digits is 120 ms.
Duration rounded(Duration, int digits);

}  // namespace faultline
