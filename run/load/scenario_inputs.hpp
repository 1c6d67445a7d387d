// scenario_inputs.hpp: finds the files that a scenario names, and tells the guard of the outputs (output_guard.hpp).
#pragma once
#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Calls note_input() for each file that load() would read. It only reads text, so it compiles no program and calls no
/// algorithm or checker. It ignores the problems of the file, because load() reports them.
void note_inputs_of_scenario(const std::string& file, const std::vector<std::string>& sets);

/// The command will load these scenarios one after the other. Notes them and the files that they name, before the first
/// one is run.
void note_scenarios(const std::vector<std::string>& files, const std::vector<std::string>& sets);

}  // namespace faultline
