// known_failures.hpp: loads the saved failures that `fuzz --known` names.
#pragma once
#include "faults/search/campaign.hpp"
#include "run/console/console.hpp"

namespace faultline {

/// Runs each file once, to learn how it fails, and warns of one that no longer does. `waiting` may be empty, and is
/// called during the runs. Prints the problems and returns nothing if a file is invalid.
std::optional<std::vector<KnownFailure>> load_known_failures(const std::vector<std::string>& paths,
                                                             const std::function<void()>& waiting, const Console&);

}  // namespace faultline
