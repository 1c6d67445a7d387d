// protocol_runs.hpp: TargetDescription::generate and ::observe for a system that declares its protocol.
#pragma once
#include "faults/search/feedback.hpp"

namespace faultline {

Scenario generate_protocol_run(const FuzzTarget&, const Recipe&);
ObservedRun observe_protocol_run(const FuzzTarget&, const PlannedRun&, const Scenario&, TrialOptions);

}  // namespace faultline
