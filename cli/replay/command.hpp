// command.hpp: the command `replay`, which faultline-mpi runs after every run to judge it.
#pragma once
#include <functional>
#include <string>

#include "run/console/console.hpp"

namespace faultline::cli {

struct ReplayArguments {
  std::string folder;
  std::string trace;     ///< file to write; empty: none
  std::string scenario;  ///< file to write; empty: none
  bool json = false, quiet = false;
  std::function<void()> between;  ///< called several times a second during the replay
};

/// Repeats the run that `folder` has recordings of, and prints the report. Returns an ExitCode.
int replay(const ReplayArguments&, Console&);

}  // namespace faultline::cli
