// scenario_warnings.hpp: what a command tells about a scenario that it can run, but that may not be what was meant.
#pragma once
#include <string>
#include <vector>

#include "run/console/console.hpp"
#include "run/load/load.hpp"

namespace faultline {

/// A warning for each setting such as "processes=3" that replaces an object of the text, and so drops its other keys.
/// `text` is the scenario before all settings, and `last` after them.
std::vector<std::string> warnings_of_dropped_keys(std::string text, const std::vector<std::string>& sets,
                                                  const std::string& last);

/// Prints Loaded::notes, and the warnings of warn_of_literal_texts(), on the error stream.
void warn_of_scenario(const Loaded&, const Console&);
/// Prints one of Loaded::notes.
void tell_note(const Loaded&, const std::string& note, const Console&);

}  // namespace faultline
