#include "machines/run/busy_loops.hpp"

#include <spdlog/fmt/fmt.h>

#include <nlohmann/json.hpp>

#include "check/judge/judged_run.hpp"
#include "run/console/interrupt.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

std::string setting_of_preemption_points(const MachineGroup& group) {
  nlohmann::json points;
  for (const auto& [program, addresses] : group.preemption_points)
    for (const std::uint64_t address : addresses) points.push_back(fmt::format("{}:0x{:x}", program, address));
  return "machines." + group.name + ".preempt_at=" + points.dump();
}

MachineGroup& group_of_machine(Scenario& scenario, const std::string& name) {
  const std::vector<PlacedMachine> machines = placed_machines(scenario);
  return scenario.machines.at(std::ranges::find(machines, name, &PlacedMachine::name)->group -
                              scenario.machines.data());
}

}  // namespace

std::vector<std::string> find_preemption_settings(Scenario scenario, const std::vector<KilledLoop>& killed) {
  std::map<std::string, std::string> settings;  // by group
  JudgedRun run;
  for (run.facts.killed_loops = killed; !run.facts.killed_loops.empty();) {
    const KilledLoop loop = run.facts.killed_loops.front();  // the others may be the same loop in other replicas
    MachineGroup& group = group_of_machine(scenario, loop.machine);
    std::vector<std::uint64_t>& addresses = group.preemption_points[loop.program];
    if (addresses.size() == most_preemption_points || std::ranges::contains(addresses, loop.address)) return {};
    addresses.push_back(loop.address);
    settings[group.name] = setting_of_preemption_points(group);
    run = judged_run(scenario, deploy(scenario), {.plan = false, .stop = &Interrupt::asked()});
  }
  if (run.ended == EndReason::Interrupted) return {};
  if (run.facts.ends_at_preemption_point && verdict(run.findings) != Verdict::Ok) return {};
  std::vector<std::string> values;
  values.reserve(settings.size());
  for (const auto& [_, setting] : settings) values.push_back(setting);
  return values;
}

}  // namespace faultline
