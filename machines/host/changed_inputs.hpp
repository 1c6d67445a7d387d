// changed_inputs.hpp: finds the changes since a failure was saved that could have fixed its bug.
//
// Only content counts. Locations, file times, directory listings, caches, the CPU, the seed and the faults can all make
// a violation disappear, but they fix nothing.
#pragma once
#include <string>

#include "run/system/system_under_test.hpp"
#include "sim/engine/facts.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// The value of HostFacts::configuration: a hash of the machines or the protocol, without their location, stalls and
/// requests.
std::string hash_of_configuration(const Scenario&);

/// Compares the scenario, and the files that its run has just read, with what was saved. A file that only one of the
/// two runs read is no change, because a failing run and a passing run execute different code.
ChangedInputs changed_inputs(const HostFacts& saved, const Scenario&, const RunFacts&);

}  // namespace faultline
