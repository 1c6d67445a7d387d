// runs_program.hpp: recognizes the algorithms that stand for a program of another language.
#pragma once
#include "sim/process/algorithm_info.hpp"

namespace faultline {

inline bool runs_program(const Algorithm& algorithm) { return algorithm.runs_program; }

}  // namespace faultline
