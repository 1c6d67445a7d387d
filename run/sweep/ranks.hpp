// ranks.hpp: lets `sweep` and `run --seeds` use the workers of all ranks of an MPI job. It needs no MPI itself.
//
// The command runs in rank 0, and only this rank reads scenario files and writes results. It sends a *work order* to
// the other ranks, which has the texts of the scenarios. An answer depends only on the order and on its task.
#pragma once
#include <functional>
#include <memory>

#include "faults/process/workers.hpp"
#include "run/sweep/sweep.hpp"

namespace faultline {

/// cli/mpi/spread.cpp fills this in.
struct Ranks {
  unsigned jobs = 1;  ///< workers in each rank
  /// Returns the workers of all ranks for a work order. There is one such pool at a time. Its wants_more() keeps the
  /// queues short, so that no rank is idle while another one has work left.
  std::function<std::unique_ptr<WorkerPool>(const std::string& order)> start{};
  /// Tells the other ranks that rank 0 is alive. Call it at least once a minute while you wait for no pool.
  std::function<void()> keep_alive{};
  /// Returns the build that the file of a sweep names, in place of build_id().
  std::function<std::uint64_t()> build{};
};

/// The tasks of this order are those of make_missing_runs().
std::string order_for_sweep(const Sweep&);
/// The tasks of this order are those of run_seeds_on_ranks().
std::string order_for_seeds(const Loaded&);
/// Returns the function that runs a task. Throws std::runtime_error if this machine cannot load the scenario, or if a
/// program of the scenario has other bytes than at rank 0.
Workers::Work work_of_order(const std::string& order);

/// Does the work in a fork, and keeps rank 0 alive however long it takes. The work can only print. Ctrl-C ends it.
void do_beside_rank(const Ranks&, const std::function<void()>& work);

}  // namespace faultline
