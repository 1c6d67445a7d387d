// command.hpp: the command `fuzz`, which faultline-mpi has too.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cli/command_line/mpi_options.hpp"
#include "cli/command_line/options.hpp"
#include "cli/command_line/suite_options.hpp"
#include "faults/search/campaign.hpp"
#include "run/console/console.hpp"

namespace faultline::cli {

struct FuzzArguments {
  std::string target;    ///< an algorithm, a scenario file, or a WebAssembly program
  std::string workload;  ///< of the program; empty: the target is no program
  std::optional<std::uint64_t> runs;
  std::optional<Duration> time;  ///< of real time
  std::uint64_t seed = 1;
  unsigned jobs = 0;                    ///< processes; 0: one for each core
  std::string model = "inside";         ///< or "outside", "maelstrom", a JSON file; empty: as fits the target
  std::string strategy = "aimed";       ///< the name of a Strategy
  std::vector<std::string> properties;  ///< by check, such as "AGREE"; empty: all
  std::string out = "failures";         ///< folder for scenarios
  std::string junit;                    ///< file to write; empty: none
  bool keep_going = false, json = false;

  /// Makes all runs. faultline-mpi spreads them over its ranks.
  std::function<FuzzReport(const FuzzTarget&, const FuzzOptions&)> campaign =
      [](const FuzzTarget& target, const FuzzOptions& options) { return faultline::fuzz(target, options); };
  std::function<void()> between{};            ///< called before each failure is made smaller
  std::optional<std::uint64_t> seeds_from{};  ///< replaces `seed`; the seeds of the runs count up from it
  std::vector<NamedFile> files{};             ///< for the OutputGuard of faultline-mpi
  std::vector<std::string> sets{};            ///< changes of the scenario, such as "network.loss=5%"
  std::uint64_t snapshot_mib = default_snapshot_memory >> 20;
  std::vector<std::string> known{};  ///< saved failures, or directories of them
  MpiOptions mpi{};
  std::vector<std::string> program_arguments{};  ///< of an MPI program, which is `target`
  bool only_searches = false;
  std::string coverage{};  ///< file to write; empty: none
  SuiteOptions suite{};
  std::optional<Duration> from{};  ///< of simulated time
};

/// Declares the arguments and options. `default_jobs` is what the help says of --jobs.
void declare_fuzz(Options&, FuzzArguments&, const std::string& default_jobs);

/// Throws Misuse if there is no target or the model makes no sense.
void check_usage(const FuzzArguments&);

/// Runs the campaign, makes failures smaller, writes their scenarios, and prints the report. Returns an ExitCode.
int fuzz(const FuzzArguments&, Console&);

}  // namespace faultline::cli
