// unasked_properties.hpp: some properties of machines need a key in the scenario, such as LOGS "forbid".
#pragma once
#include "check/check.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Removes the findings on such properties if the key is missing and `expect` does not name them, because "not
/// exercised" would say that the run lacks something. Also that on CLIENTS, if no client has a command. A
/// history that is asked for and never begins has made no progress.
void remove_unasked_properties(std::vector<Finding>&, const Scenario&);

}  // namespace faultline
