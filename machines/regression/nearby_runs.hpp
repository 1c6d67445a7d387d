// nearby_runs.hpp: runs variations of a saved failure of real programs in worker processes.
#pragma once
#include <functional>

#include "tools/regression/regression_target.hpp"

namespace faultline::tools {

/// Executes the runs. Calls `goes_on` at least ten times a second, and stops when that returns false.
/// `snapshot_memory` is in bytes per worker.
void run_nearby(const Loaded& saved, const NearbyRuns&, unsigned jobs, std::uint64_t snapshot_memory,
                const std::function<bool()>& goes_on);

}  // namespace faultline::tools
