// trial_runner.hpp: runs similar scenarios of real programs one after another, in one worker with a snapshot cache.
#pragma once
#include <set>

#include "faults/workers/real_trial.hpp"
#include "faults/workers/snapshot_usage.hpp"

namespace faultline::snapshots {

class TrialRunner {
 public:
  /// Of the options, only `properties` and `liveness` count. `memory` limits the bytes of the snapshots.
  TrialRunner(const TrialOptions&, std::uint64_t memory);

  /// Returns the same as try_real_programs(). Later runs can resume just before the `branch_points` of this one.
  std::optional<RealTrial> run(const Scenario&, const std::set<Time>& branch_points,
                               const std::function<bool()>& goes_on);
  const SnapshotUsage& usage() const { return usage_; }

 private:
  const TrialOptions options_;
  const std::uint64_t memory_;
  std::optional<Workers> worker_;
  SnapshotUsage usage_;
};

}  // namespace faultline::snapshots
