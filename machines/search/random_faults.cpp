// Random fault plans for a scenario with machines.
#include "machines/search/random_faults.hpp"

#include "machines/search/plan.hpp"

#include "faults/summary/stalls.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace patterns {
namespace {

/// With another seed the boot may take longer, and a setup command need not survive a fault. An early fault therefore
/// waits for a packet of a working client, or begins later.
void wait_for_clients(const MachinePlan& plan, Fault& fault) {
  const Time safe = std::min(plan.ready + plan.ready.time_since_epoch() + 1s, plan.last_beginning);
  if (plan.is_boot_measured || plan.working_clients == plan.clients || fault.at >= safe) return;
  if (!fault.when) {
    const Time latest = in_whole_milliseconds(*plan.deadline - fault.lasts.value_or(Duration{}));
    fault.when = {.event = TriggerEvent::Sends, .process = plan.working_clients, .latest = std::max(latest, fault.at)};
  } else if (fault.when->peer != Target{plan.working_clients}) {
    fault.at = safe;
  }
}

/// Adds the machine to `hit` if these remain a minority of its group. Returns whether `hit` now contains it.
bool join_minority(const MachinePlan& plan, ProcessId p, Nodes& hit) {
  if (std::ranges::contains(hit, p)) return true;
  const Nodes members = plan.machines_of(*placed_machines(plan.scenario).at(index(p)).group);
  if (2 * (without(members, hit).size() - 1) <= members.size()) return false;
  hit.push_back(p);
  return true;
}

/// The servers that the scenario itself stops come first, and then those with damaged disks, because their damage shows
/// when they restart. Then the first stops choose the minority, so that a pattern stays whole.
void keep_stops_in_minority(MachinePlan& plan) {
  Nodes hit;
  for (const Fault& fault : plan.kept())
    if (const auto* stop = std::get_if<CrashFault>(&fault.what))
      for (const ProcessId p : named_processes(plan.scenario, stop->target).value_or(Nodes{}))
        join_minority(plan, p, hit);
  for (const Fault& fault : plan.scenario.faults)
    if (const auto* disk = std::get_if<DiskFault>(&fault.what))
      for (const ProcessId p : named_processes(plan.scenario, disk->target).value_or(Nodes{}))
        join_minority(plan, p, hit);
  for (Fault fault : plan.take_added()) {
    if (auto* stop = std::get_if<CrashFault>(&fault.what)) {
      const auto* named = std::get_if<Nodes>(&stop->target);  // else it is one machine, such as the leader
      Nodes victims;
      for (Nodes rest = named ? *named : plan.nodes; !rest.empty() && (named || victims.empty());) {
        const ProcessId p = plan.one_of(rest);
        std::erase(rest, p);
        if (join_minority(plan, p, hit)) victims.push_back(p);
      }
      if (victims.empty()) continue;
      std::ranges::sort(victims);
      if (fault.when && event_role_of(stop->target) == EventRole::Process) fault.when->process = victims;
      stop->target = victims;
    }
    plan.add_unchecked(std::move(fault));
  }
}

}  // namespace

bool add_disk_faults(MachinePlan& plan, bool has_bad_disk) {
  if (!has_bad_disk) return (plan.kinds.size() == 1 || plan.half()) && add_tolerated_damage(plan) && plan.half();
  add_any_bad_disk(plan);
  return false;
}

/// Most runs have few fault types, because a simple bug then shows sooner and its plan needs little shrinking.
void add_machine_patterns(MachinePlan& plan, bool has_bad_disk) {
  constexpr Odds thread_stalls{1, 4}, also_single_faults{1, 5};
  constexpr MachinePattern add_stops = [](MachinePlan& p) {
    return (p.half() && add_stops_at_response(p)) || add_stops_at_event(p);
  };
  const std::vector<Weighted<MachinePattern>> table{{5, add_stops}, {2, add_isolated_leader}, {3, add_few_faults}};
  const bool stalls = plan.chance(thread_stalls) && add_stalls(plan);
  if (!add_disk_faults(plan, has_bad_disk)) {
    // Restarts expose what a stall left half done, and matter most for a server that has no peer to disagree with.
    const bool prefers_stops = (stalls || plan.size() == 1) && plan.half();
    const MachinePattern pattern = prefers_stops ? add_stops : plan.weighted(table);
    if (!pattern(plan) || (pattern != add_few_faults && plan.chance(also_single_faults))) add_few_faults(plan);
  }
  if (plan.has_kind(ActionFault::about.name) && plan.half()) add_operator_actions(plan);
  if (!plan.added().empty()) return;
  add_stalls(plan);
  add_tolerated_damage(plan);
}

void finish_machine_plan(MachinePlan& plan) {
  if (plan.model.minority) keep_stops_in_minority(plan);
  for (Fault& fault : plan.added()) wait_for_clients(plan, fault);
  plan.finish();
  sort_by_time(plan.added());
}

}  // namespace patterns

bool may_damage_disks_of(const MachineGroup& group, const Scenario& scenario) {
  const auto is_of_disk = [](const Fault& fault) { return std::holds_alternative<DiskFault>(fault.what); };
  return is_under_test(group) && !patterns::random_damages_of(group).empty() &&
         std::ranges::none_of(scenario.faults, is_of_disk);
}

std::vector<std::string> kinds_of_machine_faults(const Scenario& scenario, const std::optional<CustomModel>& custom) {
  const CustomModel model = custom.value_or(CustomModel{.restarts = true, .late = true, .lost = true});
  const bool has_links = scenario.processes.count > 1;
  const auto may_damage = [&](const MachineGroup& group) { return may_damage_disks_of(group, scenario); };
  const auto may_stall = [](const MachineGroup& group) { return is_under_test(group) && !group.stalls.preempts; };
  const auto has_actions = [](const MachineGroup& group) { return !group.actions.empty(); };
  std::vector<std::string> kinds;
  const auto add_if = [&](bool is_possible, std::string_view kind) {
    if (is_possible && (model.only.empty() || std::ranges::contains(model.only, kind))) kinds.emplace_back(kind);
  };
  const bool has_managed = std::ranges::any_of(scenario.machines, &MachineGroup::is_managed);
  if (std::ranges::none_of(scenario.machines, is_under_test)) {
    const auto servers = std::ranges::count(scenario.machines, false, &MachineGroup::is_client);
    add_if(servers > 1 && (model.lost || model.late), CallFault::about.name);
    add_if(has_managed && model.restarts, OutageFault::about.name);
    return kinds;
  }
  add_if(std::ranges::any_of(scenario.machines, has_actions), ActionFault::about.name);
  add_if(model.late, ClockFault::about.name);
  add_if(model.restarts || model.crashes > 0, CrashFault::about.name);
  add_if(has_links && model.lost, CutFault::about.name);
  add_if(std::ranges::any_of(scenario.machines, may_damage), DiskFault::about.name);
  add_if(model.restarts || model.crashes > 0, about_kill.name);
  add_if(has_links && (model.lost || model.late), LinkFault::about.name);
  add_if(has_links && model.lost, PartitionFault::about.name);
  add_if(model.late, PauseFault::about.name);
  add_if(model.late, SlowFault::about.name);
  add_if(model.late && std::ranges::any_of(scenario.machines, may_stall), name_of_stalls);
  if (!model.only.empty()) {  // otherwise they depend on the sites that the first run shows
    add_if(has_links && (model.lost || model.late), CallFault::about.name);
    add_if(has_links && model.restarts, TerminateFault::about.name);
    add_if(model.restarts || model.late, SyscallFault::about.name);
    add_if(has_managed && model.restarts, OutageFault::about.name);
    add_if(scenario.is_application && model.restarts, MoveFault::about.name);
  }
  return kinds;
}

Scenario with_machine_faults(const Scenario& base, std::uint64_t seed, const MachinePlanOptions& options) {
  Scenario scenario = base;
  scenario.seed = seed;
  patterns::MachinePlan plan(scenario, seed, options);
  if (plan.can_have_faults() && !plan.nodes.empty()) patterns::add_machine_patterns(plan, options.has_bad_disk);
  patterns::finish_machine_plan(plan);
  return scenario;
}

}  // namespace faultline
