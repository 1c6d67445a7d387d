#include "machines/runtime/leader_by_log.hpp"

#include "machines/computer/machine_setup.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

LeaderByLog::LeaderByLog(const EquipmentOfRun& all, ProcessId self) : all_(&all), self_(self) {
  const MachineGroup& group = group_of_process(all.scenario(), self);
  const std::vector<PlacedMachine> machines = placed_machines(all.scenario());
  for (const auto& [name, role] : group.roles) other_roles_.try_emplace(name, role, machines[index(self)], machines);
  if (group.leader.empty()) return;
  texts_ = LeaderTexts(machines[index(self)], machines);
  for (const PlacedMachine& machine : machines)  // a system may have groups of several roles, which all can lead
    if (!machine.group->leader.empty()) rivals_.push_back(machine.process);
}

void LeaderByLog::see(std::string_view line) const {
  if (texts_.begins_leadership(line)) ComputerOfGroup::find(*all_, self_)->take_role("leader");
  else if (texts_.ends_leadership(line)) ComputerOfGroup::find(*all_, self_)->leads_since.reset();
  for (const auto& [role, texts] : other_roles_) {
    if (texts.begins_leadership(line)) ComputerOfGroup::find(*all_, self_)->take_role(role);
    else if (texts.ends_leadership(line)) ComputerOfGroup::find(*all_, self_)->roles_since.erase(role);
  }
}

std::optional<ProcessId> LeaderByLog::leader() const {
  std::optional<ProcessId> newest;
  Time since = Time::min();
  for (const ProcessId p : rivals_) {
    const ComputerOfGroup* const computer = ComputerOfGroup::find(*all_, p);
    if (!computer || !computer->leads_since) continue;
    if (p == self_ && texts_.tell_of_ends()) return p;
    if (*computer->leads_since > since) newest = p;
    since = std::max(since, *computer->leads_since);
  }
  return newest;
}

}  // namespace faultline
