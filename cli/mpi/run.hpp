// run.hpp: runs a scenario for real, with one process in each rank of an MPI job.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/command_line/options.hpp"
#include "cli/replay/command.hpp"

namespace faultline::cli {

inline namespace real_run {  // a program also has the RunArguments of cli/run/command.hpp
struct RunArguments {
  std::string file;  ///< the scenario
  std::vector<std::string> sets;
  std::optional<std::uint64_t> seed;  ///< instead of the seed in the file
  double speed = 1;                   ///< simulated seconds in a real second
  std::string record;                 ///< the folder for the recordings; empty: they are removed after the run
  bool unrecorded = false;            ///< neither record nor judge
  bool real_faults = false;           ///< tools/cluster injects some faults of the plan
  ReplayArguments report;
  std::vector<NamedFile> files{};  ///< for the OutputGuard
  bool real_time = false;          ///< also a saved failure runs in the order that real time produces
};
}  // namespace real_run

/// Runs one process, and judges the run in one of the ranks. All ranks must call this, after MPI_Init. Returns the same
/// ExitCode in all ranks. Sets `can_finalize` to false if a rank is silent, because MPI_Finalize would wait for it for
/// ever.
int run_on_ranks(const RunArguments&, Console&, bool& can_finalize);

/// Prints the commands with which tools/cluster injects faults of the plan. Returns an ExitCode.
int print_host_faults(const std::string& file, Console&);

}  // namespace faultline::cli
