#include "cli/command_line/snapshot_report.hpp"

#include <spdlog/fmt/fmt.h>

#include "run/console/console.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {

void add_snapshot_option(Options& options, std::uint64_t& mebibytes) {
  constexpr std::uint64_t most = 1 << 20;
  options.option("--snapshot-memory", Argument::number(0, most), mebibytes,
                 fmt::format("MiB per worker for snapshots of machines, which save time and do not affect the results; "
                             "0 turns them off. Default: {}",
                             default_snapshot_memory >> 20));
}

std::vector<std::string> snapshot_notices(const SnapshotUsage& usage) {
  std::vector<std::string> lines;
  if (!usage.fallback.empty())
    lines.push_back(fmt::format("note: {} from boot instead of a snapshot: {}",
                                usage.resumed_runs == 0 ? "all runs started" : "some runs started",
                                printable(usage.fallback)));
  if (usage.mismatches > 0)
    lines.push_back(
        fmt::format("warning: {} from a snapshot differed from the same run from the start, which is a bug "
                    "in Faultline; repeat the command with --snapshot-memory 0",
                    counted(usage.mismatches, "run")));
  return lines;
}

}  // namespace faultline::cli
