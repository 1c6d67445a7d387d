// host_names.hpp: the names by which machines find each other.
#pragma once
#include "sim/fault/fault_site.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// The name of each machine, and the aliases of each group. Empty without machines.
HostNames all_host_names(const Scenario&);

bool has_move(const Scenario&);

/// The names that only DNS resolves, because they can change or have several addresses: the aliases, the names in dns
/// faults, and all if a machine moves. The others are in /etc/hosts.
HostNames dns_host_names(const Scenario&);

}  // namespace faultline
