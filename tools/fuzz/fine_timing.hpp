// fine_timing.hpp: explains why a scenario fails in the simulator but not on MPI ranks.
#pragma once
#include <functional>
#include <string>

#include "sim/scenario/scenario.hpp"

namespace faultline::tools {

/// Names the timing that ranks cannot keep, and what to do. Simulates the scenario, and calls `between` after each run.
/// Returns nothing if the scenario expects a crash or a hang, which no run in this process would survive.
std::string explain_missed_violation(const Scenario&, const std::function<void()>& between);

}  // namespace faultline::tools
