// rank_setup.hpp: what the machine of an MPI rank has beyond other machines.
#pragma once
#include <span>

#include "kernel/machine.hpp"
#include "sim/engine/facts.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

void add_libmpi(kernel::MachineSetup&);
void add_variables_of_rank(std::map<std::string, std::string>& variables, const PlacedMachine&,
                           std::span<const PlacedMachine> all);

/// For a rank that never reached our MPI_Init. If it has loaded another MPI, it ran as a job of one, so nothing that it
/// did is a violation.
void excuse_other_mpi(const std::string& rank, const kernel::Machine&, RunFacts&);

}  // namespace faultline
