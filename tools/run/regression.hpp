// regression.hpp: runs a saved failure as a test that fails until its bug is gone.
#pragma once
#include <string>

#include "tools/run/run_scenario.hpp"

namespace faultline::tools {

/// Does the file expect a violation, as those of `fuzz`, `shrink` and `explore` do?
bool expects_violation(const Expect&);

/// Judges the run of such a file again: it is as expected if nothing is violated and no limit is missed. A small
/// scenario often exercises too little for the verdict "ok", so "inconclusive" passes too, unless the run could not
/// decide a property that the file names. A schedule that the protocol cannot follow any more is no violation.
/// Returns the last line of the report.
std::string judge_as_regression(const Expect& saved, RunResult&);

}  // namespace faultline::tools
