#include "machines/group/readiness.hpp"

#include <utility>

#include "machines/computer/machine_setup.hpp"
#include "machines/computer/ports.hpp"
#include "machines/group/computer_of_group.hpp"
#include "sim/process/context.hpp"
#include "sim/scenario/machines/machine_waits.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

ProcessId first_awaited_machine(const EquipmentOfRun& run, ProcessId self) {
  const MachineGroup& own = group_of_process(run.scenario(), self);
  std::uint32_t end = 0;
  for (const MachineGroup& group : run.scenario().machines) {
    end += group.count;
    if (!group_awaits(own, group)) continue;
    for (std::uint32_t id = end - group.count; id < end; ++id)
      if (const auto* computer = ComputerOfGroup::find(run, ProcessId{id}); !computer || !computer->was_ready)
        return ProcessId{id};
  }
  return nobody;
}

std::string what_makes_ready(const PlacedMachine& machine, std::span<const PlacedMachine> all) {
  const MachineGroup& group = *machine.group;
  if (group.health) return "to pass its health check";
  if (!group.ready.empty()) return "to log \"" + fill_placeholders_on_machine(group.ready, machine, all) + "\"";
  if (group.workload) return "to finish its requests";
  return group.is_client ? "to exit with code 0" : "to listen on a TCP port";
}

/// Such as: db1 to log "ready to serve"
std::string words_for_awaited(const Scenario& scenario, ProcessId awaited) {
  if (awaited == nobody) return {};
  const std::vector<PlacedMachine> all = placed_machines(scenario);
  const PlacedMachine& machine = all.at(index(awaited));
  return machine.name + " " + starting_machine([&] { return what_makes_ready(machine, all); });
}

}  // namespace

bool may_start(Context& ctx, std::optional<ProcessId>& awaited) {
  const EquipmentOfRun& run = *ctx.step().equipment;
  const ProcessId first = first_awaited_machine(run, ctx.self());
  if (std::exchange(awaited, first) != first)
    ctx.report(MachineReport::Waits{run.secrets().masked(words_for_awaited(run.scenario(), first))});
  return first == nobody;
}

void note_machine_ready(const Context& ctx) {
  ComputerOfGroup::find(*ctx.step().equipment, ctx.self())->was_ready = true;
}

}  // namespace faultline
