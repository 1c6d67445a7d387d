// target_of.hpp: connects a scenario to what the fuzzer knows about its system.
#pragma once
#include "faults/target.hpp"
#include "run/system/system_under_test.hpp"

namespace faultline {

/// describe_target() for any scenario. It reads the files of the scenario's programs.
inline const TargetDescription& target_of(const Scenario& scenario) {
  return describe_target(scenario, !system_of(scenario).computer_names(scenario).empty());
}

}  // namespace faultline
