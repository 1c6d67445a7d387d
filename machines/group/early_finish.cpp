#include "machines/group/early_finish.hpp"

#include <algorithm>

#include "check/clients/availability.hpp"
#include "machines/group/computer_of_group.hpp"
#include "machines/group/program_witness.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

using FinishStage = FinishProgress::Stage;

/// How long a server must have been in its stage. Only a "ready" text shows the end of its recovery.
Duration startup_allowance(const MachineGroup& group, const ComputerOfGroup& server, const Scenario& scenario) {
  constexpr Duration unannounced = std::chrono::seconds(1);
  const Duration tenth = finale_of(scenario).time_since_epoch() / 10;
  if (group.ready.empty()) return server.has_listened ? std::min(unannounced, tenth) : unannounced;
  if (server.finish.stage == FinishStage::Running) return {};
  // Some texts appear only at the first start. The server then gets what a full run leaves after its latest fault.
  return server.was_ready && server.has_listened ? 3 * tenth : Duration::max();
}

/// Whether `holds(group, computer)` is true of each machine. It is false of one that has never booted.
template <class Predicate> bool holds_for_machines(const EquipmentOfRun& run, const Predicate& holds) {
  std::uint32_t id = 0;
  for (const MachineGroup& group : run.scenario().machines) {
    for (std::uint32_t i = 0; i < group.count; ++i) {
      ComputerOfGroup* const computer = ComputerOfGroup::find(run, ProcessId{id++});
      if (computer == nullptr || !holds(group, *computer)) return false;
    }
  }
  return true;
}

bool has_server_settled(const MachineGroup& group, ComputerOfGroup& server, Time calm, const EquipmentOfRun& run) {
  const Time now = run.now();
  const FinishProgress& progress = server.finish;
  if (progress.stage != FinishStage::Running && progress.stage != FinishStage::Unready)
    return progress.stage == FinishStage::Ended;
  if (server.has_listened && !server.machine().is_listening()) return false;
  if (now - progress.since < startup_allowance(group, server, run.scenario())) return false;
  // Peers may have nothing to say, so the wait for them is limited.
  return progress.heard_server.value_or(calm) >= calm || now - calm >= default_response_bound;
}

/// A workload without further requests is a witness too, because it repeats its final reads until they succeed.
bool have_clients_been_served(const EquipmentOfRun& run, Time settled) {
  bool has_witness = false;
  const bool are_served = holds_for_machines(run, [&](const MachineGroup& group, const ComputerOfGroup& client) {
    const FinishProgress& progress = client.finish;
    if (!group.is_client || progress.stage == FinishStage::AfterWorkload) return true;
    if (progress.stage == FinishStage::Ended) {
      if (group.workload && is_endless(*group.workload)) return false;  // it has only run out of time
      has_witness = has_witness || group.workload || progress.since >= settled;
      return true;
    }
    has_witness = true;
    return progress.stage == FinishStage::Running && progress.served_since == settled && has_final_phase(group);
  });
  return are_served && has_witness;
}

bool has_completed_final_phase(const MachineGroup& group, const ComputerOfGroup& machine) {
  if (group.workload) return machine.finish.has_read_all;
  if (machine.ended_finals.size() < group.final_commands.size()) return false;
  return !group.is_client || machine.finish.stage == FinishStage::Ended || machine.finish.served_since;
}

}  // namespace

bool may_finish_early(const EquipmentOfRun& run) {
  const Scenario& scenario = run.scenario();
  if (!scenario.finish_from || run.now() < *scenario.finish_from) return false;
  return run.early_finish() || run.now() < finale_of(scenario);
}

std::optional<Time> servers_settled_since(const EquipmentOfRun& run) {
  const std::optional<Time> calm = may_finish_early(run) ? run.calm_since() : std::nullopt;
  if (!calm) return {};
  Time since = std::max(*calm, *run.scenario().finish_from);
  const bool have_settled = holds_for_machines(run, [&](const MachineGroup& group, ComputerOfGroup& machine) {
    if (group.is_client) return true;
    since = std::max(since, machine.finish.since);
    return has_server_settled(group, machine, *calm, run);
  });
  return have_settled ? std::optional(since) : std::nullopt;
}

std::optional<Time> workloads_ended_at(const EquipmentOfRun& run) {
  Time last{};
  const bool have_ended = holds_for_machines(run, [&](const MachineGroup& group, const ComputerOfGroup& machine) {
    if (!group.workload) return true;
    last = std::max(last, machine.finish.since);
    return machine.finish.stage == FinishStage::Ended;
  });
  return have_ended ? std::optional(last) : std::nullopt;
}

void poll_early_finish(EquipmentOfRun& run, ProcessId self) {
  const std::optional<Time> settled = servers_settled_since(run);
  if (!settled) return;
  if (!run.early_finish()) {
    FinishProgress& own = ComputerOfGroup::find(run, self)->finish;
    if (own.witness) own.served_since = own.witness->was_served(run.scenario(), *settled) ? settled : std::nullopt;
    if (have_clients_been_served(run, *settled)) run.begin_early_finish();
  } else if (holds_for_machines(run, has_completed_final_phase)) {
    run.complete_early_finish();
  }
}

}  // namespace faultline
