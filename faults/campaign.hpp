// campaign.hpp: many random runs of one target, with one entry for each different failure.
//
// The result depends on the target, the number of runs and the options, but not on `jobs`, because the outcomes are
// counted in the order of the runs.
#pragma once
#include <stdexcept>

#include "faults/generate.hpp"
#include "faults/machines/random_faults.hpp"
#include "faults/search/aim.hpp"
#include "faults/snapshots/usage.hpp"
#include "faults/trial.hpp"
#include "faults/workers.hpp"

namespace faultline {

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

/// Everything that is needed to make a run again.
struct Recipe {
  std::uint64_t seed = 0;
  bool priorities = false;
  std::vector<std::uint64_t> changes;         ///< applied one after the other
  std::optional<AimedRecipe> aimed{};         ///< only for the strategy `aimed`
  std::optional<MachineActivity> activity{};  ///< of earlier runs of machines, at which their faults aim
  bool in_full = false;  ///< without Scenario::finish_from, because the early finish was inconclusive
};

/// The target of a campaign: either an algorithm or a scenario.
struct FuzzTarget {
  const Algorithm* algorithm = nullptr;  ///< runs have random stacks with this algorithm, and random workloads
  std::optional<Scenario> scenario;      ///< runs are this scenario with additional faults
  bool outside = false;                  ///< each run breaks one assumption, which depends on its seed
  std::optional<CustomModel> custom{};   ///< replaces the system model
  bool may_change_workload = false;      ///< of `scenario`, because nobody has chosen it; only the strategy Aimed does
  bool has_native_program = false;       ///< `scenario` has no machines, but its program runs on some

  /// Returns the scenario of one run.
  Scenario make(const Recipe&) const;
  bool has_machines() const { return scenario && !scenario->machines.empty(); }
  bool has_real_programs() const { return has_machines() || has_native_program; }
};

struct Bug {
  Failure failure;
  Recipe recipe;                          ///< of the first run that has it
  std::uint64_t first = 0, times = 0;     ///< the number of that run, from 1; the number of runs that have the bug
  double seconds = 0;                     ///< the real time until it was found
  std::uint64_t digest = 0;               ///< of the first run
  std::vector<std::string> host_files{};  ///< that real programs have read in it
  bool has_stop = false;                  ///< a machine was killed or crashed in it
};

/// A failure that the user already knows (faults/summary/known_failures.hpp).
struct KnownFailure {
  std::string file;
  std::vector<Failure> failures{};          ///< all of its run, because one bug often violates several properties
  std::vector<std::uint8_t> fault_kinds{};  ///< that had an effect, as in TriedByRun::LineOfPlan
};

/// The runs of real programs that are inconclusive for one reason.
struct OpenRuns {
  OpenResult result;  ///< of the first one
  Recipe recipe;
  std::uint64_t first = 0, times = 0;  ///< as in Bug
  std::vector<std::string> host_files{};
};

/// The result of a campaign, or its state so far.
struct FuzzReport {
  std::uint64_t runs = 0, events = 0, messages = 0;
  std::uint64_t judged = 0;    ///< events that could have violated a property
  std::uint64_t idle = 0;      ///< runs without such an event
  std::uint64_t features = 0;  ///< the size of the coverage, if it was collected
  std::uint64_t digest = 0;    ///< of all runs in their order
  std::vector<Bug> bugs;       ///< in the order in which they were found
  bool interrupted = false;
  double seconds = 0;
  std::uint64_t without_memory = 0;  ///< runs that have no verdict, because there was too little memory
  std::string lack_of_memory{};      ///< about the first of them, such as "in run 3, it needed more than ..."
  TriedByCampaign tried{};           ///< by the runs that did not end their workers
  std::uint64_t cut = 0;             ///< runs that are not idle, but have reached the limit of events
  std::vector<OpenRuns> open{};      ///< these runs are neither idle nor cut
  std::map<std::string, std::uint64_t> gaps{};  ///< the number of runs that had each of RunFacts::gaps
  std::string missed_servers{};                 ///< why_servers_were_missed(), if machines had no failure
  SnapshotUsage snapshots{};
  std::map<std::string, std::uint64_t> known{};  ///< the number of runs with each known failure, by its file
  std::uint64_t only_known = 0;                  ///< runs whose failures are all known
  std::uint64_t repeated_in_full = 0;            ///< runs whose early finish was inconclusive
  double first_run_seconds = 0;
  std::map<std::string, std::uint64_t> roles{};  ///< the number of runs in which a machine took each declared role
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
};

/// Returns the options with what follows from the target: its kind, and the limits for real programs.
FuzzOptions options_for_target(FuzzOptions, const FuzzTarget&);

/// The seed of the run with this number, from 0.
std::uint64_t seed_of_run(const FuzzOptions&, std::uint64_t run);
/// A `second_seed` with which campaigns of different seeds practically never share a run after their first one. It is 2
/// for the seed 1, and otherwise a random number below 2^52.
std::uint64_t independent_second_seed(std::uint64_t seed);

/// Runs a campaign with its own workers. No other thread may run then.
FuzzReport fuzz(const FuzzTarget&, const FuzzOptions&);
/// Runs a campaign with these workers. They must do the work that work_of() returns for the target, and the options
/// must come from options_for_target().
FuzzReport fuzz(const FuzzOptions&, WorkerPool&);
/// Returns the function that workers run: it makes a run and judges it. The target must live longer than the function.
Workers::Work work_of(const FuzzTarget&, std::vector<std::string> properties);
/// The same with snapshots of up to so many bytes. Only a worker process may call the function.
Workers::Work work_with_snapshots(const FuzzTarget&, std::vector<std::string> properties, std::uint64_t memory);

/// Tries the scenario in a worker, so that a run which ends its process gives a failure (CRASH, HANG, MEMORY).
/// Throws LackOfMemory if the system gives the worker less memory than its limit.
Trial try_in_worker(const Scenario&, const TrialOptions& = {}, const WorkLimits& = {});

}  // namespace faultline
