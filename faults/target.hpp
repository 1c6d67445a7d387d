// target.hpp: what the fuzzer and the shrinker know about a system under test.
//
// Campaigns, trials and shrinking are written once, against TargetDescription, and call its operations wherever kinds
// of system differ. Actors are built in. A module describes the other kinds (search/known_targets.hpp).
#pragma once
#include <set>
#include <string_view>

#include "faults/process/workers.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

struct CustomModel;
struct FuzzOptions;
struct FuzzTarget;
struct JudgedRun;
struct MachineActivity;
struct ObservedRun;
struct OpenResult;
struct PlannedRun;
struct Recipe;
struct SearchWeights;
struct ServersInRun;
struct ShrinkPlan;
struct TrialOptions;
struct TriedByRun;
struct TriedSummary;

struct RunCost {
  bool takes_seconds = false;       ///< instead of milliseconds, so budgets count time and waiting needs a notice
  WorkLimits limits{};              ///< of the worker process
  std::uint64_t checker_steps = 0;  ///< the search budget of a consistency checker in one run
};

struct TargetDescription {
  RunCost cost{};
  /// The tested code runs in host processes of its own. A worker's crash is then the simulator's failure, and a run
  /// depends on host files and on supported syscalls.
  bool uses_host_processes = false;
  /// The system is a stack of modules with declared message types and assumptions, whose handlers can fail.
  bool declares_protocol = true;
  /// FaultTrigger::what for "sends application data". Empty if every message qualifies.
  std::string_view data_message{};

  /// The fault types that a fault model allows in a scenario. Null if the protocol's system model decides.
  std::vector<std::string> (*fault_kinds)(const Scenario&, const std::optional<CustomModel>&) = nullptr;
  Scenario (*generate)(const FuzzTarget&, const Recipe&) = nullptr;
  /// Runs a generated scenario, and collects its trigger events and coverage features.
  ObservedRun (*observe)(const FuzzTarget&, const PlannedRun&, const Scenario&, TrialOptions) = nullptr;
  const SearchWeights* weights = nullptr;  ///< the only strategy that fits; null if the user chooses
  /// The passes that shrink a failure (shrinking/driver.hpp).
  ShrinkPlan (*shrink_plan)() = nullptr;
  bool can_branch = false;  ///< runs can resume from snapshots (snapshots/cache.hpp), and "reseed" varies them

  // The operations below are optional. A null pointer means that the target has nothing to add.

  /// Say why a run is inconclusive: because of the way it ended, because of a finding if it has no failure, and
  /// because it has checked no event. A target that uses host processes must have the first two.
  std::optional<OpenResult> (*why_unfinished)(const JudgedRun&, const TrialOptions&) = nullptr;
  std::optional<OpenResult> (*why_undecided)(const JudgedRun&, const TrialOptions&) = nullptr;
  OpenResult (*why_idle)(const JudgedRun&, const TrialOptions&) = nullptr;
  /// Says why a whole campaign without a failure is inconclusive, or returns "".
  std::string (*why_missed)(const ServersInRun& first_run, bool was_any_hit) = nullptr;

  /// Adds the trigger events of a later run to those at which the planner aims.
  void (*merge_activity)(MachineActivity& known, const MachineActivity& later) = nullptr;
  /// Returns Bug::has_stop for a run. Failures that differ in it are reported separately.
  bool (*find_stop)(const TriedByRun&) = nullptr;
  /// Returns TriedByRun::LineOfPlan::kind, if that is not always the index in AnyFault.
  std::uint8_t (*classify_fault)(const Fault&) = nullptr;
  /// Makes a campaign's summary list exactly the messages and fault types that apply to the scenario.
  void (*fit_summary)(const Scenario&, TriedSummary&) = nullptr;

  /// Returns what reports call the system, if that is not the name of its algorithm.
  std::string (*title)(const Scenario&) = nullptr;
};

/// Only nodes/ can tell whether a Maelstrom node is a Linux binary, so the caller passes that in.
/// Each overload throws std::logic_error if no module has registered the kind of system.
const TargetDescription& describe_target(const Scenario&, bool has_linux_binary = false);
const TargetDescription& describe_target(const FuzzTarget&);
/// The options must come from options_for_target().
const TargetDescription& describe_target(const FuzzOptions&);

/// Options with which a trial reports unsupported syscalls, host files and simulator failures, if the target has any.
TrialOptions trial_options_for(const TargetDescription&);
/// The description as these options ask a trial to apply it.
TargetDescription describe_trial(const Scenario&, const TrialOptions&);

}  // namespace faultline
