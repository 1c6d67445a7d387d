// problems.hpp: prints errors on the error stream.
#pragma once
#include "run/console/console.hpp"
#include "sim/scenario/problem.hpp"

namespace faultline {

/// Prints a line for each problem. A problem with line 0 is about the whole file.
void print_problems(const std::vector<Problem>&, const Console&);
/// Prints "faultline: " and the sentence.
void complain(std::string_view sentence, const Console&);

}  // namespace faultline
