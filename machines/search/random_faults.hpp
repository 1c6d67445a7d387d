// random_faults.hpp: adds random faults to a scenario of machines.
#pragma once
#include "faults/plan/machine_activity.hpp"

namespace faultline {

/// The names of the kinds of fault that the model allows for these machines. If there is none, plans stay empty.
std::vector<std::string> kinds_of_machine_faults(const Scenario&, const std::optional<CustomModel>&);

/// Returns the scenario with that seed and a few more faults. They spare the clients, but not their links. They begin
/// when the clients have begun, and leave time for the recovery before finale_of() the scenario.
Scenario with_machine_faults(const Scenario&, std::uint64_t seed, const MachinePlanOptions&);

/// Whether random faults may damage the group's disks. They hit only a minority, so the scenario must damage none.
bool may_damage_disks_of(const MachineGroup&, const Scenario&);

}  // namespace faultline
