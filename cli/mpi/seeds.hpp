// seeds.hpp: `run --seeds` of a program for ranks. It simulates, as `faultline run --seeds` does.
#pragma once
#include <string>
#include <vector>

#include "run/console/console.hpp"
#include "run/sweep/ranks.hpp"

namespace faultline::cli {

struct SeedsArguments {
  std::vector<std::string> paths;  ///< of scenarios and folders
  std::string seeds;               ///< such as "1..1000"
  std::vector<std::string> sets;
  std::string junit;
  bool json = false, quiet = false;
};

/// Runs the command, in rank 0. Returns an ExitCode. Throws Misuse.
int run_with_seeds(const SeedsArguments&, const Ranks&, Console&);

}  // namespace faultline::cli
