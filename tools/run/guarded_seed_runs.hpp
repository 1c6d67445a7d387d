// guarded_seed_runs.hpp: the result of running many seeds in workers that may crash.
#pragma once
#include "tools/cli.hpp"
#include "tools/run/seed_runs.hpp"

namespace faultline::tools {

struct GuardedSeedRuns {
  SeedRuns runs;
  /// What guarded() has reported in a worker: a crash that no run shows, or that no handler has caused.
  std::string trouble{};
  int code = as_expected;  ///< for this trouble; with own_failure, `runs` is incomplete
};

}  // namespace faultline::tools
