// seeds_on_ranks.hpp: runs a scenario with many seeds on the ranks of an MPI job.
//
// A task is a range of seeds, and its answer is their sum. So rank 0 has little to do even if runs are short.
#pragma once
#include "run/console/usage.hpp"
#include "run/seeds/seed_runs.hpp"
#include "run/sweep/ranks.hpp"

namespace faultline {

/// As run_seeds() within guarded(), with the same result.
GuardedSeedRuns run_seeds_on_ranks(const Ranks&, const Loaded&, std::uint64_t first, std::uint64_t last,
                                   const std::function<void(const SeedRuns&)>& progress, bool measure = false);

/// Runs a task, in a worker.
std::string answer_for_seeds(const Loaded&, std::string_view task);

}  // namespace faultline
