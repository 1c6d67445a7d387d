// fuzz.hpp: runs a campaign on all ranks of an MPI job.
#pragma once
#include "cli/fuzz/command.hpp"

namespace faultline::cli {

/// Runs `faultline fuzz` with the workers of all ranks. Rank 0 prints the report. All ranks must call this, after
/// MPI_Init. Returns the same ExitCode in all ranks. Sets `can_finalize` to false if a rank is silent, because
/// MPI_Finalize would wait for it for ever.
int fuzz_on_ranks(const FuzzArguments&, Console&, bool& can_finalize);

}  // namespace faultline::cli
