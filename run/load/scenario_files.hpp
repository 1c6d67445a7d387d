// scenario_files.hpp: the scenario files that a command line names, by file or by folder, and those of Faultline.
#pragma once
#include <string>
#include <vector>

#include "run/console/console.hpp"

namespace faultline {

/// Replaces each folder by the scenario files in it and in its folders, in alphabetical order. Leaves out the files
/// beside scenarios that are no scenarios, such as the schema, unless `paths` is such a file alone. So `scenarios` and
/// `scenarios/*.json` can be given. Throws Misuse if a folder has no scenario.
std::vector<std::string> scenario_files(const std::vector<std::string>& paths);
/// The same, and prints a note with what else the folders have. Hidden files are not in this note.
std::vector<std::string> scenario_files(const std::vector<std::string>& paths, const Console&);

/// Does the name end with .json or .jsonc, in upper or lower case?
bool has_json_ending(const std::string& file);

/// The folder ./scenarios, or else the folder that was installed or cloned with this binary. Empty: there is none.
std::string scenario_folder();
/// For a file that does not exist: where Faultline has a scenario of this name, or all its scenarios. Ends a sentence.
std::string where_scenarios_are(const std::string& missing);

}  // namespace faultline
