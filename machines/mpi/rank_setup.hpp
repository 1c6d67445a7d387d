// rank_setup.hpp: what the machine of an MPI rank has beyond other machines.
#pragma once
#include <span>

#include "kernel/machine.hpp"
#include "sim/scenario/machines.hpp"

namespace faultline {

void add_libmpi(nodes::MachineSetup&);
void add_variables_of_rank(std::map<std::string, std::string>& variables, const PlacedMachine&,
                           std::span<const PlacedMachine> all);

}  // namespace faultline
