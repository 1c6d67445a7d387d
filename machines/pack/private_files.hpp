// private_files.hpp: which of the files that a run has read are packed only if the user names them.
#pragma once
#include <string>
#include <vector>

#include "sim/engine/facts.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Returns, in order: hidden files, the secrets of a Compose file, the project's files that contain a masked value, and
/// files of the home directory outside the project. Programs and their libraries count only if their own name is
/// hidden.
std::vector<std::string> find_private_files(const Scenario&, const RunFacts&);

}  // namespace faultline
