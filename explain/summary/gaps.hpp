// gaps.hpp: reports the unsupported syscalls and features that a run has met (RunFacts::gaps).
#pragma once
#include <string>
#include <vector>

#include "run/console/console.hpp"

namespace faultline::explain {

/// Joins the gaps that differ only in their machine: "on db0 and db1, a program made ...".
std::vector<std::string> joined_gaps(const std::vector<std::string>& gaps);
/// Prints where the simulation may have differed from Linux, if there is such a place.
void print_gaps(const std::vector<std::string>& gaps, const Console&);
/// The same as warnings on the error stream, for a report of one line.
void warn_of_gaps(const std::vector<std::string>& gaps, const Console&);

}  // namespace faultline::explain
