// continuation.hpp: makes a generated run start from a state of the user's scenario.
#pragma once
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Returns a scenario whose run equals that of `given` before `from`. Afterwards it has the randomness of `generated`,
/// and also those of its faults, requests and stalls that begin no earlier.
Scenario continuation_of(const Scenario& given, Time from, const Scenario& generated);

/// Adds a reseed, which replaces all others from this time on.
void set_last_reseed(Scenario&, Time at, std::uint64_t seed);

}  // namespace faultline
