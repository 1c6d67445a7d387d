// runs_program.hpp: recognizes the algorithms that stand for a program of another language.
#pragma once
#include <algorithm>

#include "sim/process/algorithm_info.hpp"

namespace faultline {

/// Such an algorithm has the parameter `program`, which names the file.
inline bool runs_program(const Algorithm& algorithm) {
  return std::ranges::count(algorithm.parameters, "program", &ParameterInfo::field) > 0;
}

}  // namespace faultline
