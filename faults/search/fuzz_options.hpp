// fuzz_options.hpp: the strategy, the seeds and the limits of a campaign.
#pragma once
#include "faults/plan/recipe.hpp"
#include "faults/process/workers.hpp"
#include "faults/workers/snapshot_usage.hpp"
#include "faults/workers/trial.hpp"

namespace faultline {

struct FuzzReport;

enum class Strategy : std::uint8_t {
  Swarm,       ///< each run is drawn anew, with whole kinds of faults on or off
  Guided,      ///< runs with new coverage are changed a little, again and again
  Priorities,  ///< each run is drawn anew, with few changes of the processes' priorities ("pct")
  Mixed,       ///< these three in turn
  Aimed,       ///< faults are aimed at the rare moments of earlier runs (search/planner.hpp)
};
inline constexpr std::array all_strategies{Strategy::Swarm, Strategy::Guided, Strategy::Priorities, Strategy::Mixed,
                                           Strategy::Aimed};
std::string_view name_of(Strategy);  ///< "swarm", "guided", "pct", "mixed", "aimed"

/// A failure that the user already knows (faults/search/known_failures.hpp).
struct KnownFailure {
  std::string file;
  std::vector<Failure> failures{};          ///< all of its run, because one bug often violates several properties
  std::vector<std::uint8_t> fault_kinds{};  ///< that had an effect, as in TriedByRun::LineOfPlan
  std::string failed_syscall{};             ///< as in TriedByRun
};

struct FuzzOptions {
  std::uint64_t seed = 1;  ///< of the first run
  std::uint64_t runs = 1000;
  std::optional<std::chrono::milliseconds> time{};  ///< a limit of real time, besides that of `runs`
  unsigned jobs = 1;
  Strategy strategy = Strategy::Aimed;
  std::vector<std::string> properties{};  ///< only failures of these properties count; empty: all
  bool keep_going = false;                ///< if false, the campaign ends with the first failure
  const std::atomic<bool>* stop = nullptr;
  std::function<void(const FuzzReport&)> progress{};  ///< called a few times a second
  WorkLimits limits{};
  std::optional<std::uint64_t> second_seed{};  ///< of the second run; the next runs count up from it. Default: seed + 1
  /// A run that needs more than `limits.memory` has the failure MEMORY. If false, it has no verdict, like each run to
  /// which the system refuses memory. Without `keep_going`, such a run ends the campaign.
  bool judges_memory = true;
  bool has_machines = false;  ///< they have weights of their own, so `strategy` does not count
  /// A run that ends its worker is inconclusive. If a command cannot start in the first run, the campaign throws
  /// MachineCannotStart.
  bool has_real_programs = false;
  std::uint64_t snapshot_memory = default_snapshot_memory;  ///< bytes per worker; 0 turns snapshots off
  std::uint64_t least_runs = 0;       ///< `time` ends the campaign only after so many runs, and a call search
  std::vector<KnownFailure> known{};  ///< these are only counted
  bool has_mpi_job = false;           ///< among the machines
  bool storms_are_extra = false;      ///< `runs` does not count them
  std::optional<std::chrono::milliseconds> time_with_failure{};  ///< replaces `time` once there is something to shrink
};

/// Returns the options with what follows from the target: its kind, and the limits for real programs.
FuzzOptions options_for_target(FuzzOptions, const FuzzTarget&);

/// The seed of the run with this number, from 0.
std::uint64_t seed_of_run(const FuzzOptions&, std::uint64_t run);
/// A `second_seed` with which campaigns of different seeds practically never share a run after their first one. It is 2
/// for the seed 1, and otherwise a random number below 2^52.
std::uint64_t independent_second_seed(std::uint64_t seed);

}  // namespace faultline
