// programs.hpp: the programs of other languages that a scenario names.
#pragma once
#include <cstdint>
#include <stdexcept>
#include <string>
#include <vector>

#include "run/system/program_changed.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Replaces the name of each program by its path, and calls note_input() for it. `file` has the scenario.
///
/// A program is named relative to the folder of the scenario file, to the present folder, or to the folder above the
/// file, because `faultline fuzz` writes scenarios to a folder of their own. Ranks make the name absolute, for replays.
void find_programs(Scenario&, const std::string& file);

/// Returns the file of each program, and the interpreter of each script. The scenario must come from load(), which
/// finds the files.
std::vector<std::string> program_files(const Scenario&);

/// Returns a hash of the bytes of these files, and of the programs of machines. A file is read again only if its time
/// or its size has changed.
/// Throws ProgramChanged if a file is no longer the program that the command runs.
std::uint64_t hash_of_programs(const Scenario&);

/// Throws ProgramChanged if hash_of_programs() is not `hash` any more. What a command saves names the files,
/// so it would then be taken for a result of another program.
void check_programs(const Scenario&, std::uint64_t hash);

}  // namespace faultline
