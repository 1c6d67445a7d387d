// check_regression.hpp: decides whether the bug in a saved failure is fixed, for every kind of system.
//
// One passing run shows little, because a change may only have delayed the violation or shifted the timing. "Fixed"
// therefore requires that the saved run, longer runs and enough variations pass (variation.hpp, effort.hpp). If the
// file records the inputs of its programs, one of them must also have changed.
#pragma once
#include <string>

#include "run/console/console.hpp"
#include "run/single/extension_results.hpp"
#include "run/single/run_scenario.hpp"

namespace faultline::cli {

struct RunArguments;

/// Checks the run of a saved failure as `run --regression` does, and updates its verdict. No other thread may run.
RegressionReport check_regression(const RunArguments&, const Loaded&, RunResult&, const Console&);

}  // namespace faultline::cli
