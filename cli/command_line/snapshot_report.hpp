// snapshot_report.hpp: the option --snapshot-memory, and what `fuzz` and `shrink` print about snapshots.
#pragma once
#include <vector>

#include "cli/command_line/options.hpp"
#include "faults/workers/snapshot_usage.hpp"

namespace faultline::cli {

void add_snapshot_option(Options&, std::uint64_t& mebibytes);

/// One line for a fallback to whole runs, and one for mismatches. Empty if snapshots have worked.
std::vector<std::string> snapshot_notices(const SnapshotUsage&);

}  // namespace faultline::cli
