// styles.hpp: the styles of run in a campaign of machines (faults/search/tree.hpp), and the scenario of each run.
#pragma once
#include "faults/search/feedback.hpp"

namespace faultline {

extern const SearchWeights machine_search_weights;

/// TargetDescription::generate. Each aim of the recipe leaves the run unchanged before its branch point.
Scenario generate_machine_run(const FuzzTarget&, const Recipe&);

}  // namespace faultline
