// machine_folders.hpp: keeps the key "here" of machines right when the text of a scenario leaves its file.
#pragma once
#include <string>
#include <vector>

#include "run/load/extend.hpp"

namespace faultline {

/// Gives each group of machines an absolute "here". `text` is the result of merging the sources. A "here" is relative
/// to the file that has it. A group without one gets the folder of the file that has introduced the group.
std::string with_absolute_folders(const std::string& text, const std::vector<ScenarioSource>& sources);

/// Makes each "here" relative to the folder of `file`, unless the two have only the root in common.
std::string with_folders_relative_to(const std::string& text, const std::string& file);

}  // namespace faultline
