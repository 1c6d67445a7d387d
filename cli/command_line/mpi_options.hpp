// mpi_options.hpp: `--np N PROGRAM`, which stands for a scenario with an MPI job (docs/guide/mpi_programs.md).
#pragma once
#include "cli/command_line/options.hpp"
#include "run/load/load.hpp"

namespace faultline::cli {

struct MpiOptions {
  std::optional<std::uint64_t> ranks{};
  std::vector<std::string> forbidden{}, agreed{};
  std::vector<std::string> command{};  ///< set by take_command()
  std::string exclusive{}, exclusive_until{};
  bool allows_unreceived = false;

  void declare(Options&);
  /// Takes the arguments of the command line, and returns whether they are the command of a job. Throws Misuse.
  bool take_command(const std::vector<std::string>& words);

  /// Our stdin becomes part of the scenario if the job reads it.
  /// The problems have no place in a file, because the user has written none.
  std::variant<Loaded, std::vector<Problem>> load(const std::vector<std::string>& sets) const;
  /// Stands for the scenario's file in messages, and makes paths relative to the working directory.
  std::string name() const;
  /// These options for a shell, with `others` before the command.
  std::string command_line(const std::string& others) const;
};

}  // namespace faultline::cli
