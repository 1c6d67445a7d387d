// recorded_plan.hpp: finds out which faults a recorded run had, from its scenario and its recordings.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <span>

#include "sim/fault/cut_links.hpp"
#include "sim/fault/fault.hpp"
#include "sim/recording/recording.hpp"

namespace faultline {

/// A line of the plan of a recorded run.
struct RecordedFault {
  Fault fault;                  ///< its targets are lists of processes if it began
  bool was_resolved = false;    ///< it has a target such as `leader`, so it began in the batches that name it
  std::optional<Time> began{};  ///< nothing if the run ended before, or if the fault hit no process
  std::optional<Time> ended{};  ///< nothing if it lasted until the run ended
  std::optional<std::size_t> healed_by{};  ///< the line of the `heal` that ended it
  ProcessId services = nobody;  ///< the process that runs Maelstrom's services; only a cut that names links hits it
};

/// Whether the scenario has every process and fault that the recording names.
bool fits_scenario(const Recording&, const Scenario&);

/// Returns all lines of the plan. `end` is the time of the last batch. Returns nothing if this program cannot read the
/// plan in the scenario of the recordings. Other parts of the scenario may be wrong.
std::optional<std::vector<RecordedFault>> recorded_plan(std::span<const Recording>, Time end);

/// The cuts and pauses that are in force at one rank, while its batches go by.
class CutsAndPauses {
 public:
  /// The plan must live longer than this object.
  CutsAndPauses(std::span<const RecordedFault> plan, const RecordingHead&);

  /// Call it for each batch. The faults whose targets it names begin before its other events.
  void begin_batch(const Batch&);
  /// Begins or ends the next fault that is due at `until` or before. Returns false if there is none.
  bool apply_next(Time until, bool is_up);
  void note_crash() { pauses_.clear(); }

  bool is_cut_from(ProcessId sender) const;
  bool is_paused() const { return !pauses_.empty(); }

 private:
  struct Change {
    std::size_t line = 0;
    bool begins = false;
  };
  void begin(std::size_t line, bool is_up);

  std::span<const RecordedFault> plan_;
  ProcessId process_;
  std::uint32_t processes_;
  Time now_{};
  std::multimap<Time, Change> changes_;
  std::map<std::size_t, CutLinks> cuts_;  // by line
  std::set<std::size_t> pauses_;          // lines
};

}  // namespace faultline
