// runs.hpp: TargetDescription::generate and ::observe for machines.
#pragma once
#include "faults/search/feedback.hpp"

namespace faultline {

Scenario generate_machine_run(const FuzzTarget&, const Recipe&);
ObservedRun observe_machine_run(const FuzzTarget&, const PlannedRun&, const Scenario&, TrialOptions);

}  // namespace faultline
