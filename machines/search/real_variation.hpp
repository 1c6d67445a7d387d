// real_variation.hpp: generates runs of real programs that are close to a saved failure.
//
// Any change to a program shifts its timing, so the saved faults may miss a bug that is still there. A variation has
// another seed, and may shift the faults, trigger them at other events, or stall threads more often. It keeps each
// fault's type, target and duration, and the recovery time before the final-read phase, because a correct system need
// not survive more than the saved scenario asks of it.
#pragma once
#include <cstdint>
#include <set>

#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Returns the variation with this number, which depends only on the arguments. `missed` contains the indexes of the
/// faults whose trigger no longer fires, such as after a log line was reworded. Variations broaden those triggers.
/// Every second odd number allows for a much slower startup, and so yields a long run.
Scenario vary_real_run(const Scenario&, std::uint64_t number, const std::set<std::size_t>& missed);

/// Imitates a rebuild after which the programs start more slowly, by moving the faults and requests to an earlier time.
Scenario with_timing_drift(const Scenario&, std::uint64_t number);

}  // namespace faultline
