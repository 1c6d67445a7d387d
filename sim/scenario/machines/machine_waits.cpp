#include "sim/scenario/machines/machine_waits.hpp"

#include <algorithm>

#include "sim/scenario/machines/workload_servers.hpp"

namespace faultline {
namespace {

bool is_target_in_group(const std::string& target, const MachineGroup& group) {
  for (std::uint32_t i = 0; i < group.count; ++i)
    if (target_names_machine(target, group, i)) return true;
  return false;
}

}  // namespace

bool group_awaits(const MachineGroup& group, const MachineGroup& other) {
  if (!group.after.empty()) return std::ranges::contains(group.after, other.name);
  if (!group.workload) return group.is_client && !other.is_client && (!other.ready.empty() || other.health);
  return std::ranges::any_of(group.workload->to, [&](const std::string& to) { return is_target_in_group(to, other); });
}

}  // namespace faultline
