// compose.hpp: translates a Compose file into a scenario with machines (docs/reference/compose.md).
//
// yaml.cpp parses the file into a Tree, variables.cpp interpolates it, and extends.cpp completes its services. Each
// service becomes a group of machines: keys.cpp checks its keys, service.cpp combines it with its image, mounts.cpp
// adds its files, and relations.cpp its names and waits. x-faultline is applied last, so it overrides all of them. The
// scenario is a Tree too, and each of its values keeps the place of its origin, so that errors of the scenario reader
// point into the Compose file. The values of variables stay out of it (references.hpp).
#pragma once
#include <functional>
#include <string>
#include <variant>
#include <vector>

#include "run/load/load.hpp"

namespace faultline::compose {

using LoadResult = std::variant<Loaded, std::vector<Problem>>;

/// True for a file that ends in .yaml or .yml, and for standard input with a line "services:". A JSON scenario is never
/// a Compose file, so a translation can be loaded again under the name of its origin.
bool is_compose_file(const std::string& bytes, const std::string& file);

/// Translates the file, which reads its env files and obtains its images, and passes the JSON to `load_scenario`.
LoadResult load_compose_file(const std::string& bytes, const std::string& file,
                             const std::function<LoadResult(std::string json)>& load_scenario);

}  // namespace faultline::compose
