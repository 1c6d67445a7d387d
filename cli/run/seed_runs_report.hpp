// seed_runs_report.hpp: the report of a run with many seeds, as text and as JSON.
#pragma once
#include "run/seeds/seed_runs.hpp"

namespace faultline::cli {

/// Returns the command line that repeats the run with `seed`.
using CommandForSeed = std::function<std::string(std::uint64_t seed)>;

void print_seed_runs(const Loaded&, const SeedRuns&, const CommandForSeed&, bool quiet, const Console&);
std::string seed_runs_json(const Loaded&, const SeedRuns&, const CommandForSeed&);

}  // namespace faultline::cli
