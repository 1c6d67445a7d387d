// missing_inputs.hpp: looks for the programs and prepared files of machines on the host. It starts no program.
#pragma once
#include "run/load/load.hpp"

namespace faultline {

/// Finds the programs, prepared files and variables that the machines need and that are missing.
std::vector<Problem> find_missing_machine_inputs(const Loaded&);

}  // namespace faultline
