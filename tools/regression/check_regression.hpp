// check_regression.hpp: decides whether the bug in a saved failure is fixed. See regression_target.hpp for the design.
#pragma once
#include <string>

#include "tools/run/extension_results.hpp"
#include "tools/run/run_scenario.hpp"

namespace faultline::tools {

struct Console;
struct RunArguments;

/// Checks the run of a saved failure as `run --regression` does, and updates its verdict. No other thread may run.
RegressionReport check_regression(const RunArguments&, const Loaded&, RunResult&, const Console&);

}  // namespace faultline::tools
