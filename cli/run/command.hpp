// command.hpp: the command `run`, for other commands that end in a run.
#pragma once
#include <string>
#include <vector>

#include "cli/run/run_arguments.hpp"
#include "run/console/console.hpp"

namespace faultline::cli {

/// Runs the scenario and prints the report. Returns an ExitCode.
int run(const RunArguments&, Console&);
/// Runs each file, and prints a line for each and a summary. Returns the worst ExitCode.
int run_files(const RunArguments&, const std::vector<std::string>& files, Console&);

}  // namespace faultline::cli
