// snapshot_usage.hpp: the memory limit of snapshots (snapshots/cache.hpp), and what a command reports about them.
#pragma once
#include <cstdint>
#include <string>

namespace faultline {

/// Bytes per worker: as much as WorkLimits allows the worker itself, and enough for a cluster of three JVMs.
inline constexpr std::uint64_t default_snapshot_memory = std::uint64_t{2} << 30;

/// Unlike the results of the runs, these values depend on the host and on the number of workers.
struct SnapshotUsage {
  std::uint64_t resumed_runs = 0;  ///< runs that began at the snapshot of an earlier run
  std::uint64_t peak_bytes = 0;    ///< of one worker's snapshots
  std::string fallback{};          ///< the first reason why a snapshot could not be taken or used
  std::uint64_t mismatches = 0;    ///< branches that differed from a run from the start, which is a bug in Faultline

  void add(const SnapshotUsage& other) {
    resumed_runs += other.resumed_runs;
    if (other.peak_bytes > peak_bytes) peak_bytes = other.peak_bytes;
    if (fallback.empty()) fallback = other.fallback;
    mismatches += other.mismatches;
  }
};

}  // namespace faultline
