// nearby_runs.hpp: executes longer runs and variations of a saved failure in worker processes.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "run/load/load.hpp"

namespace faultline {

/// The result of a longer run or a variation.
struct NearbyRun {
  enum class Outcome : std::uint8_t {
    Inconclusive,
    Held,     ///< nothing is violated, and the saved property was exercised
    Stalled,  ///< the same, but the run is inconclusive for another reason
    Open,     ///< the saved property was exercised, but not decided
    Violated,
    Excused,  ///< a property failed, but an unsupported syscall may be the cause
    Invalid,  ///< the scenario cannot be loaded
    Aborted,  ///< the whole test is inconclusive
  };
  Outcome outcome{};
  std::string why{};  ///< unless it held, such as "HISTORY is violated"
  bool violates_saved_property = false;
  bool missed_all_faults = false;  ///< the scenario has faults, and none of them began
  bool lacks_synchrony = false;    ///< see lacks_needed_synchrony()
  std::optional<Time> cut_at{};    ///< it reached its limit of events then
  std::uint64_t seed = 0;
  std::vector<std::string> sets{};  ///< unless it held, the values of --set that turn the saved failure into this run
  Time until{};
};

struct NearbyRuns {
  std::uint64_t count = 0;
  /// Returns the scenario of a run. Only its seed, `until`, network, faults, stalls, upgrades and requests may differ.
  std::function<Scenario(std::uint64_t number)> make;
  /// Receives the runs in order, so that results do not depend on the number of workers. Returns whether to continue.
  std::function<bool(const NearbyRun&)> take;
  std::uint64_t most_events = 0;  ///< of one run
};

/// Executes the runs. Calls `goes_on` at least ten times a second, and stops when that returns false.
/// `snapshot_memory` is in bytes per worker.
void run_nearby(const Loaded& saved, const NearbyRuns&, unsigned jobs, std::uint64_t snapshot_memory,
                const std::function<bool()>& goes_on);

}  // namespace faultline
