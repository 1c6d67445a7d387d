// ending.hpp: why a run ended, in words.
#pragma once
#include "run/single/run_scenario.hpp"

namespace faultline::explain {

/// Such as "at its time limit".
std::string how_run_ended(const RunResult&);

}  // namespace faultline::explain
