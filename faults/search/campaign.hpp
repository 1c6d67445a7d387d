// campaign.hpp: many random runs of one target, with one entry for each different failure.
//
// The result depends on the target, the number of runs and the options, but not on `jobs`, because the outcomes are
// counted in the order of the runs.
#pragma once
#include <stdexcept>

#include "faults/generate/generate.hpp"
#include "faults/process/workers.hpp"
#include "faults/search/fuzz_options.hpp"
#include "faults/workers/real_trial.hpp"
#include "faults/workers/trial.hpp"

namespace faultline {

struct Bug {
  Failure failure;
  Recipe recipe;                          ///< of the first run that has it
  std::uint64_t first = 0, times = 0;     ///< the number of that run, from 1; the number of runs that have the bug
  double seconds = 0;                     ///< the real time until it was found
  std::uint64_t digest = 0;               ///< of the first run
  std::vector<std::string> host_files{};  ///< that real programs have read in it
  bool has_stop = false;                  ///< a machine was killed or crashed in it
  std::string failed_syscall{};           ///< in it, if the failure states no cause of its own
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
  std::string missed_servers{};                 ///< what never happened, if there was no failure
  SnapshotUsage snapshots{};
  std::map<std::string, std::uint64_t> known{};  ///< the number of runs with each known failure, by its file
  std::uint64_t only_known = 0;                  ///< runs whose failures are all known
  std::uint64_t repeated_in_full = 0;            ///< runs whose early finish was inconclusive
  double first_run_seconds = 0;
  std::map<std::string, std::uint64_t> roles{};  ///< the number of runs in which a machine took each declared role
  std::uint64_t storms = 0;                      ///< among `runs`
  std::uint64_t stalled = 0;                     ///< runs without a failure whose service made no progress
  std::uint64_t served = 0;                      ///< other runs with an indication
  std::vector<KilledLoop> killed_loops{};        ///< in the first run that had any
  Recipe recipe_of_killed_loops{};
  std::string unchecked{};       ///< the first Trial::unchecked
  bool has_overdue_run = false;  ///< the run that was abandoned at the end had taken most of the time, and may hang
};

/// Whether the runs prove too little to pass: none could have violated a property, one property can never be decided,
/// or the service nearly never worked.
bool is_vacuous(const FuzzReport&);

/// Runs a campaign with its own workers. No other thread may run then.
FuzzReport fuzz(const FuzzTarget&, const FuzzOptions&);
/// Runs a campaign with these workers. They must do the work that work_of() returns for the target, and the options
/// must come from options_for_target().
FuzzReport fuzz(const FuzzOptions&, WorkerPool&);
/// Returns the function that workers run: it makes a run and judges it. The target must live longer than the function.
Workers::Work work_of(const FuzzTarget&, std::vector<std::string> properties);
/// The same with snapshots of up to so many bytes. Only a worker process may call the function.
Workers::Work work_with_snapshots(const FuzzTarget&, std::vector<std::string> properties, std::uint64_t memory);

}  // namespace faultline
