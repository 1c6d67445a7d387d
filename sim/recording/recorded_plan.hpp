// recorded_plan.hpp: finds out which faults a recorded run had, from its scenario and its recordings.
#pragma once
#include <optional>
#include <span>

#include "sim/recording/recording.hpp"

namespace faultline {

/// A line of the plan of a recorded run.
struct RecordedFault {
  Fault fault;                  ///< its targets are lists of processes if it began
  bool was_resolved = false;    ///< it has a target such as `leader`, so it began in the batches that name it
  std::optional<Time> began{};  ///< nothing if the run ended before, or if the fault hit no process
  std::optional<Time> ended{};  ///< nothing if it lasted until the run ended
  std::optional<std::size_t> healed_by{};  ///< the line of the `heal` that ended it
};

/// Returns all lines of the plan. `end` is the time of the last batch. Returns nothing if this program cannot read the
/// plan in the scenario of the recordings. Other parts of the scenario may be wrong.
std::optional<std::vector<RecordedFault>> recorded_plan(std::span<const Recording>, Time end);

}  // namespace faultline
