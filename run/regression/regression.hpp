// regression.hpp: runs a saved failure as a test that fails until its bug is gone.
#pragma once
#include <string>

#include "check/judge/expected.hpp"
#include "run/single/run_scenario.hpp"

namespace faultline {

/// Judges the run of such a file again: it is as expected if nothing is violated and no limit is missed. A small
/// scenario often exercises too little for the verdict "ok", so "inconclusive" passes too, unless the run could not
/// decide a property that the file names. A schedule that the protocol cannot follow any more is no violation.
/// Returns the last line of the report.
std::string judge_as_regression(const Expect& saved, RunResult&);

/// Does the file expect the property of this finding to be violated?
bool is_named_as_violated(const Expect& saved, const Finding&);

/// Is each such property ok?
bool has_saved_property_held(const Expect& saved, const std::vector<Finding>&);

/// Like judge_as_regression(), but a run is inconclusive if it cannot show that the bug is gone: the file has never
/// shown its violation, the run has ended before its schedule, or the property that it violated is not ok now.
std::string judge_up_to_until(const Scenario&, RunResult&);

/// Marks the result as not fixed or inconclusive, and returns the last line of the report.
std::string fail_regression(RunResult&, Verdict, const std::string& why);

}  // namespace faultline
