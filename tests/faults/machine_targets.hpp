// machine_targets.hpp: for tests of fault plans with three servers and one client.
#pragma once
#include <algorithm>

#include "machines/search/targets.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

inline const bool are_machine_targets_known = (know_machine_targets(), true);

inline constexpr ProcessId client_of_machines{3};

inline bool may_name_client(const Target& target, const Fault& fault) {
  if (event_role_of(target) == EventRole::Process) return may_name_client(fault.when->process, fault);
  const auto* list = std::get_if<std::vector<ProcessId>>(&target);
  if (!list) return target != Target{RoleTarget{"leader"}};
  return list->empty() || std::ranges::count(*list, client_of_machines) > 0;
}

}  // namespace faultline
