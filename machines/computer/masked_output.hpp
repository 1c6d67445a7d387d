// masked_output.hpp: applies the run's SecretFilter to what a machine has done.
#pragma once
#include "kernel/machine.hpp"
#include "sim/scenario/machines/secret_filter.hpp"

namespace faultline {

/// Masks all but the packets, which must arrive intact, and the lines, which "forbid" and "ready" must see as they are.
void mask_events(kernel::MachineOutput&, const SecretFilter&);

kernel::MachineOutput::Text masked_line(kernel::MachineOutput::Text, const SecretFilter&);

}  // namespace faultline
