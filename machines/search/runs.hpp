// runs.hpp: TargetDescription::observe for machines.
#pragma once
#include "faults/search/feedback.hpp"

namespace faultline {

ObservedRun observe_machine_run(const FuzzTarget&, const PlannedRun&, const Scenario&, TrialOptions);

}  // namespace faultline
