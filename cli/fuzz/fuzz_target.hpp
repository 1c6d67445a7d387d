// fuzz_target.hpp: finds what the command `fuzz` searches.
#pragma once
#include "cli/fuzz/command.hpp"

namespace faultline::cli {

/// The algorithm or the scenario file of that name. Reports an error and returns nothing if there is none.
std::optional<FuzzTarget> find_target(const FuzzArguments&, Console&);
/// The model that the arguments name, or else the default for the target: "maelstrom" or "inside".
std::string name_of_model(const FuzzArguments&, const FuzzTarget&);

}  // namespace faultline::cli
