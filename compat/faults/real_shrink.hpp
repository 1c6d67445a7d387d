// real_shrink.hpp: makes a failing scenario of real programs smaller, with few runs.
#pragma once
#include "faults/shrink.hpp"

namespace faultline {

struct RealShrinkOptions {
  ShrinkOptions limits{};
  std::uint64_t digest = 0;               ///< of the run that has shown the failure
  std::vector<std::string> host_files{};  ///< of that run
  std::function<void()> waiting{};        ///< called ten times a second
};

/// Removes and shortens faults and requests, and shortens the run. It removes stalls, upgrades, keys and clients of
/// workloads, and clients and nodes of a program for Maelstrom. Other machines and the network stay. One fault less
/// changes all later bytes, so it tries a few seeds for a change. It runs the given scenario and the result once more,
/// also after `limits.time`, and sets Shrunk::second_run. If the failure does not come again, nothing changes.
Shrunk shrink_real_programs(const Scenario&, const Failure&, const RealShrinkOptions&);

}  // namespace faultline
