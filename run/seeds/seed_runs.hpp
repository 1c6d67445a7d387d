// seed_runs.hpp: runs a scenario with many seeds.
#pragma once
#include <functional>
#include <set>

#include "run/console/console.hpp"
#include "run/console/usage.hpp"
#include "run/seeds/seed_latencies.hpp"
#include "run/single/run_scenario.hpp"

namespace faultline {

/// The verdicts of one property over all seeds.
struct PropertyRow {
  Finding like;                         ///< module, port, label, check and kind
  std::uint64_t counts[3] = {0, 0, 0};  ///< runs, by Verdict
  std::uint64_t judged = 0;
  std::uint64_t first_seed[3] = {0, 0, 0};  ///< the lowest seed with that verdict, if there is one
  std::string text[3];                      ///< the explanation of that run
};

/// One limit of the scenario over all seeds.
struct LimitRow {
  LimitFinding worst;            ///< of the run that was furthest beyond the limit, or closest to it
  std::uint64_t seed = 0;        ///< the lowest seed of such a run
  std::uint64_t missed = 0;      ///< runs that missed the limit
  std::uint64_t operations = 0;  ///< of all runs
};

/// The results of all seeds. They do not depend on the number of threads, except for `real_seconds`.
struct SeedRuns {
  std::uint64_t first = 0, last = 0;            ///< seeds to run
  std::uint64_t done = 0;                       ///< runs that have ended
  std::uint64_t verdicts[3] = {0, 0, 0};        ///< runs, by Verdict
  std::uint64_t unexpected = 0;                 ///< runs that did not go as the scenario expects
  std::uint64_t first_unexpected = 0;           ///< the lowest seed of these runs
  std::string surprise;                         ///< what was not as expected in that run
  bool failed = false;                          ///< one of the unexpected runs was not just inconclusive
  std::vector<PropertyRow> properties;          ///< in the order of a run's findings
  std::vector<LimitRow> limits;                 ///< in the order of a run's limits
  std::vector<std::uint64_t> runs_with_effect;  ///< by fault: the number of runs in which it had an effect
  std::uint64_t events = 0, messages = 0;
  std::uint64_t digest = 0;  ///< of all seeds with their digests
  bool interrupted = false;
  double real_seconds = 0;
  std::set<std::string> gaps{};            ///< RunFacts::gaps of all runs
  SeedLatencies latencies{};               ///< only if they were asked for
  std::vector<KilledLoop> killed_loops{};  ///< of the lowest seed that had any; not on ranks
  std::uint64_t seed_of_killed_loops = 0;
};

/// Runs every seed from first to last on `jobs` threads. The calling thread calls `progress` ten times a second with
/// the runs so far. If a run throws, this throws std::runtime_error with the seed.
/// With `measure` it fills in SeedRuns::latencies, which takes longer.
SeedRuns run_seeds(const Loaded&, std::uint64_t first, std::uint64_t last, unsigned jobs, const std::atomic<bool>& stop,
                   const std::function<void(const SeedRuns&)>& progress, bool measure);

/// Adds the runs of other seeds to `all`. The sum does not depend on the order of the parts. It leaves `first`, `last`,
/// `interrupted` and `real_seconds` as they are.
void add_seed_runs(const SeedRuns& part, SeedRuns& all);

int exit_code(const SeedRuns&);

/// The result of running many seeds in workers that may crash.
struct GuardedSeedRuns {
  SeedRuns runs;
  /// What guarded() has reported in a worker: a crash that no run shows, or that no handler has caused.
  std::string trouble{};
  int code = as_expected;  ///< for this trouble; with own_failure, `runs` is incomplete
};

}  // namespace faultline
