// machine_regression.hpp: what Linux binaries contribute to `run --regression`.
//
// One passing run shows little, because any change shifts the timing. "Fixed" therefore requires that the content of an
// input has changed (changed_inputs.hpp), that longer runs pass, and that enough variations of the run pass
// (real_variation.hpp). How many are enough is measured when the failure is saved, while the bug still exists.
#pragma once
#include <chrono>

#include "tools/regression/regression_target.hpp"

namespace faultline::tools {

/// Adds to the `host` of a failure what a later regression test needs. It measures how often variations of the run fail
/// too, which takes at most half of `shrinking_time`.
Scenario with_regression_baseline(Scenario, std::chrono::milliseconds shrinking_time,
                                  const std::function<bool()>& goes_on);

/// The target refers to all its arguments, which must outlive it.
std::unique_ptr<RegressionTarget> make_machine_regression_target(const RunArguments&, const Loaded&,
                                                                 const RunResult& saved, const Console&);

}  // namespace faultline::tools
