// generate.hpp: random scenarios inside the system model of an algorithm. Its properties must hold in all of them.
#pragma once
#include "faults/assumption.hpp"
#include "faults/fault_model.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Returns a random scenario, which depends only on the arguments. It names the processes, the time and the duration of
/// each fault, and the algorithms of all ports. All faults begin and end in the first quarter of the run, but losses
/// may last if the model allows that. Durations are multiples of the slowest timer of the stack. Throws
/// std::invalid_argument if no known algorithm provides a port that the stack needs.
Scenario random_scenario(const Algorithm&, std::uint64_t seed, const GenerateOptions& = {});

/// Does the run end so soon after its faults that liveness cannot be judged? Most runs of a swarm do.
bool is_brief(const Scenario&);

/// Returns the scenario with that seed and additional random faults inside the model of its stack. They begin and end
/// in the first quarter of its time. Crashes that the scenario already has count for the number that the stack
/// tolerates, if they name their processes.
Scenario with_random_faults(const Scenario&, std::uint64_t seed, const GenerateOptions& = {});

/// Returns the scenario with one small change of a fault, of the time of a request, of the network, or of the seed. The
/// number `change` decides which one. The result is inside the same model.
Scenario changed_a_little(const Scenario&, std::uint64_t change, const GenerateOptions& = {});

}  // namespace faultline
