#include "nodes/machines/readiness.hpp"

#include <algorithm>

#include "nodes/machines/computer_of_group.hpp"
#include "nodes/machines/machine_setup.hpp"
#include "sim/process/context.hpp"
#include "sim/scenario/machine_text.hpp"
#include "sim/scenario/machines.hpp"

namespace faultline {
namespace {

bool sends_requests_to(const MachineWorkload& workload, const MachineGroup& group, std::span<const PlacedMachine> all) {
  return std::ranges::any_of(workload.to, [&](const std::string& target) {
    const std::string name = split_name_and_port(target).value().name;
    const auto is_named = [&](const PlacedMachine& machine) { return machine.group == &group && machine.name == name; };
    return name == group.name || std::ranges::any_of(all, is_named);
  });
}

bool group_awaits(const MachineGroup& group, const MachineGroup& other, std::span<const PlacedMachine> all) {
  if (!group.after.empty()) return std::ranges::count(group.after, other.name) > 0;
  if (group.workload) return sends_requests_to(*group.workload, other, all);
  return group.is_client && !other.is_client && !other.ready.empty();
}

std::string what_makes_ready(const PlacedMachine& machine, std::span<const PlacedMachine> all) {
  const MachineGroup& group = *machine.group;
  if (!group.ready.empty()) return "to log \"" + fill_placeholders(group.ready, machine, all) + "\"";
  if (group.workload) return "to finish its requests";
  return group.is_client ? "to end with the exit code 0" : "to listen on a port of TCP";
}

}  // namespace

bool may_start(const Context& ctx) { return what_machine_awaits(ctx).empty(); }

std::string what_machine_awaits(const Context& ctx) {
  const EquipmentOfRun& run = *ctx.step().equipment;
  const MachineGroup& own = group_of_process(run.scenario(), ctx.self());
  const std::vector<PlacedMachine> all = placed_machines(run.scenario());
  for (const PlacedMachine& machine : all) {
    const ComputerOfGroup* const computer = ComputerOfGroup::find(run, machine.process);
    if ((computer && computer->was_ready) || !group_awaits(own, *machine.group, all)) continue;
    return machine.name + " " + starting_machine([&] { return what_makes_ready(machine, all); });
  }
  return {};
}

void note_machine_ready(const Context& ctx) {
  ComputerOfGroup::find(*ctx.step().equipment, ctx.self())->was_ready = true;
}

}  // namespace faultline
