// variation.hpp: generates runs that are close to a saved failure, for every kind of system.
//
// Any change to a program shifts its timing, so the saved faults may miss a bug that is still there. A variation has
// another seed, and may shift or scale the times of faults and requests, trigger faults at other events, or stall
// threads more often. It keeps each fault's type and target, and the recovery time before the final-read phase, because
// a correct system need not survive other faults than those of the saved scenario.
#pragma once
#include <cstdint>
#include <set>

#include "sim/scenario/scenario.hpp"

namespace faultline {

/// A longer run is neither extended nor moved, so that no product overflows.
inline constexpr Duration longest_varied_run = std::chrono::hours(24 * 365);

/// Returns the variation with this number, which depends only on the arguments. `missed` contains the indexes of the
/// faults whose trigger no longer fires, such as after a log line was reworded. Variations broaden those triggers.
/// Odd numbers allow for a much slower startup or for changed timeouts, and so may yield long runs.
Scenario vary_saved_run(const Scenario&, std::uint64_t number, const std::set<std::size_t>& missed);

/// Imitates a rebuild after which the programs start more slowly, by moving the faults and requests to an earlier time.
Scenario with_timing_drift(const Scenario&, std::uint64_t number);

}  // namespace faultline
