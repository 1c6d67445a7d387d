// coverage_report.hpp: the functions that no run has entered, for `fuzz --coverage`.
#pragma once
#include "run/console/console.hpp"
#include "sim/machines/function_coverage.hpp"

namespace faultline::cli {

/// Each binary with its least covered packages or source files.
void print_coverage(const std::vector<CoveredBinary>&, const Console&);
/// An LCOV tracefile if the name ends in ".info" or ".lcov", and otherwise a list.
std::string coverage_file_text(const std::vector<CoveredBinary>&, const std::string& file);
/// Whether that tracefile would be empty.
bool lacks_lines_for_lcov(const std::vector<CoveredBinary>&, const std::string& file);

}  // namespace faultline::cli
