// boot_variations.hpp: the values that a scenario's seed chooses for the key "randomize".
//
// Each variation has its own random key, so removing one leaves the others unchanged.
#pragma once
#include "kernel/machine.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

int random_first_pid(std::uint64_t seed, ProcessId);
/// Added to the wall clocks of all machines.
Duration random_boot_delay(std::uint64_t seed);
Duration random_clock_skew(std::uint64_t seed, ProcessId);

void apply_boot_variations(kernel::MachineSetup&, const Scenario&, ProcessId);

}  // namespace faultline
