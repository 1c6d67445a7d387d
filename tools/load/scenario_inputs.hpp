// scenario_inputs.hpp: finds the files that a scenario names, and tells the guard of the outputs (output_guard.hpp).
#pragma once
#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace faultline::tools {

/// Replaces the name of each program by its path, and calls note_input() for it. `file` has the scenario.
///
/// A program is named relative to the folder of the scenario file, to the present folder, or to the folder above the
/// file, because `faultline fuzz` writes scenarios to a folder of their own. Ranks make the name absolute, for replays.
void find_programs(Scenario&, const std::string& file);

/// Calls note_input() for each file that load() would read. It only reads text, so it compiles no program and calls no
/// algorithm or checker. It ignores the problems of the file, because load() reports them.
void note_inputs_of_scenario(const std::string& file, const std::vector<std::string>& sets);

}  // namespace faultline::tools
