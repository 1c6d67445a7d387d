// ended_worker.hpp: what it means for a run that it has ended its worker.
#pragma once
#include "faults/process/workers.hpp"
#include "faults/workers/trial.hpp"

namespace faultline {

/// Whether the system gave the worker less memory than its limit, for which the run is not to blame.
bool is_refused_by_system(const Answer&);

/// The failure CRASH, HANG or MEMORY. The task must not have completed.
Failure failure_of(const Answer&);

}  // namespace faultline
