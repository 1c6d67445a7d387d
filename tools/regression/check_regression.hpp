// check_regression.hpp: decides whether the bug in a saved failure is fixed. See regression_target.hpp for the design.
#pragma once
#include <string>

#include "tools/run/run_scenario.hpp"

namespace faultline::tools {

struct Console;
struct RunArguments;

struct RegressionReport {
  std::string text{};  ///< the end of the text report
  std::string json{};  ///< the field "regression" of the JSON report; empty without real programs
};

/// Checks the run of a saved failure as `run --regression` does, and updates its verdict. No other thread may run.
RegressionReport check_regression(const RunArguments&, const Loaded&, RunResult&, const Console&);

/// Returns the JSON report of a run with the field "regression", if there is one.
std::string with_regression_json(const std::string& report, const RegressionReport&);

}  // namespace faultline::tools
