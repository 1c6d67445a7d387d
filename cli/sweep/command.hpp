// command.hpp: the command `sweep`, for programs of ranks.
#pragma once
#include "cli/command_line/command.hpp"
#include "run/sweep/ranks.hpp"

namespace faultline::cli {

/// The command with the workers of all ranks. Its option --jobs sets Ranks::jobs. `ranks` must outlive it.
std::unique_ptr<Command> sweep_command_on(Ranks& ranks);

}  // namespace faultline::cli
