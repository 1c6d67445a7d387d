// stalls.hpp: stalls of threads are a key of a group, but a model and a summary treat them as a kind of fault.
#pragma once
#include <algorithm>
#include <cstdint>
#include <string_view>

#include "sim/scenario/scenario.hpp"

namespace faultline {

inline constexpr std::string_view name_of_stalls = "stall";
/// Values of TriedByRun::LineOfPlan::kind that only machines have. They are no index in AnyFault.
inline constexpr std::uint8_t tried_kind_of_kills = 254, tried_kind_of_stalls = 255;

inline bool has_stalls(const Scenario& scenario) {
  return std::ranges::any_of(scenario.machines, [](const MachineGroup& group) { return group.stalls.any(); });
}

}  // namespace faultline
