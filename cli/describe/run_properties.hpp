// run_properties.hpp: the properties that any run can violate, whatever its protocol is.
#pragma once
#include <array>

#include "sim/process/algorithm_info.hpp"

namespace faultline::cli {

/// Describes `checks_of_any_run` (faults/workers/trial.hpp) and the two kinds of assertion. ALL1 is
/// `progress_property`.
inline constexpr std::array properties_of_any_run{
    Property{"ALL2", "READABLE", PropertyKind::Safety,
             "The receiver can decode each message that the network has not corrupted."},
    Property{"ALL3", "FAILURE", PropertyKind::Safety,
             "No handler throws, crashes or exits, and the run stays within the simulator's event limits."},
    Property{"ALL4", "CRASH", PropertyKind::Safety, "No run of a campaign kills the worker process that executes it."},
    Property{"ALL5", "HANG", PropertyKind::Safety,
             "No run of a campaign reaches the CPU time limit without making progress, as an endless loop would."},
    Property{"ALL6", "MEMORY", PropertyKind::Safety,
             "No run of a campaign exceeds the memory limit. It is checked only with --property MEMORY."},
    Property{"ALL7", "ALWAYS", PropertyKind::Safety,
             "The condition of each `always` assertion is true when evaluated."},
    Property{"ALL8", "UNREACHABLE", PropertyKind::Safety, "No `unreachable` assertion is reached."}};

}  // namespace faultline::cli
