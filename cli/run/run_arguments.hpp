// run_arguments.hpp: the options of the command `run`.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/command_line/mpi_options.hpp"
#include "cli/run/machine_options.hpp"
#include "faults/workers/snapshot_usage.hpp"

namespace faultline {
struct Ranks;
}

namespace faultline::cli {

struct RunArguments {
  std::string file;
  std::string text;  ///< of a scenario, instead of a file
  std::optional<std::uint64_t> seed;
  std::optional<std::pair<std::uint64_t, std::uint64_t>> seeds;  ///< the first and the last
  std::vector<std::string> sets;                                 ///< such as "network.loss=5%"
  std::string trace, history, series, junit;                     ///< files to write; empty: none
  std::string log = "off";
  unsigned jobs = 0;  ///< threads; 0: one for each core
  bool verify = false, json = false, brief = false, quiet = false;
  bool regression = false;  ///< a file that expects a violation fails as long as there is one
  const Ranks* ranks{};     ///< if there are any, they make the runs of `seeds`
  MachineOptions machines{};
  std::string operations{};               ///< a file to write; empty: none
  std::optional<std::uint64_t> nearby{};  ///< how many variations of real programs must pass with `regression`
  bool is_one_of_several = false;  ///< `quiet` is set only because several files run, and the file's name is printed
  std::uint64_t snapshot_mib = default_snapshot_memory >> 20;  ///< for --regression
  MpiOptions mpi{};                                            ///< if it has a command, that replaces `file`
};

}  // namespace faultline::cli
