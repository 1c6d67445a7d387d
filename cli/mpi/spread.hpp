// spread.hpp: spreads the simulated runs of a command over the ranks of an MPI job.
#pragma once
#include <functional>

#include "run/console/console.hpp"
#include "run/sweep/ranks.hpp"

namespace faultline::cli {

/// In rank 0, fills in the functions of `ranks` and calls `command`, which must not throw. The other ranks work for it.
/// All ranks must call this, after MPI_Init. Returns the ExitCode of the command in all ranks. Sets `can_finalize` to
/// false if a rank is silent, because MPI_Finalize would wait for it for ever.
int spread_over_ranks(Ranks& ranks, const std::function<int()>& command, Console&, bool& can_finalize);

/// Lets rank 0 write its report after mpirun was interrupted. mpirun kills the process group of a job after one second,
/// which is too short. So rank 0 leaves that group, and gets SIGINT when its parent dies.
void leave_process_group();

}  // namespace faultline::cli
