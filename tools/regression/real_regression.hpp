// real_regression.hpp: decides whether the bug in a saved failure of real programs is fixed.
//
// One passing run shows little, because any change shifts the timing. "Fixed" therefore requires that the content of an
// input has changed (changed_inputs.hpp), that longer runs pass, and that enough variations of the run pass
// (faults/machines/real_variation.hpp). How many are enough is measured when the failure is saved, while the bug still
// exists.
#pragma once
#include <chrono>

#include "tools/command/run.hpp"
#include "tools/run/run_scenario.hpp"

namespace faultline::tools {

/// Adds to the `host` of a failure what a later regression test needs. It measures how often variations of the run fail
/// too, which takes at most half of `shrinking_time`.
Scenario with_regression_baseline(Scenario, std::chrono::milliseconds shrinking_time,
                                  const std::function<bool()>& goes_on);

struct RegressionReport {
  std::string text{};  ///< the end of the text report
  std::string json{};  ///< the field "regression" of the JSON report; empty without real programs
};

/// Checks the run of a saved failure as `run --regression` does, and updates its verdict. No other thread may run.
RegressionReport check_regression(const RunArguments&, const Loaded&, RunResult&, const Console&);

/// Returns the JSON report of a run with the field "regression", if there is one.
std::string with_regression_json(const std::string& report, const RegressionReport&);

}  // namespace faultline::tools
