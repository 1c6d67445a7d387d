#include "faults/machines/random_faults.hpp"

#include "faults/machines/plan.hpp"
#include "faults/machines/stalls.hpp"
#include "sim/scenario/deploy.hpp"
#include "sim/scenario/machines.hpp"

namespace faultline {
namespace patterns {
namespace {

using MachinePattern = bool (*)(MachinePlan&);

/// If the drawn episode is impossible, the next one takes its place.
bool add_any_episode(MachinePlan& plan) {
  const std::vector<Weighted<MachinePattern>> episodes{
      {1, add_stop_of_all}, {1, add_quick_stops}, {1, add_majority_change}, {1, add_isolated_leader}};
  const std::size_t first = plan.weighted_row(episodes);
  for (std::size_t i = 0; i < episodes.size(); ++i)
    if (episodes[(first + i) % episodes.size()].value(plan)) return true;
  return false;
}

bool may_get_random_stalls(const MachineGroup& group) { return !group.is_client && group.stalls.one_in == 0; }

void add_stalls(MachinePlan& plan) {
  const ThreadStalls stalls{.one_in = plan.power_of_two(8, 1024),
                            .longest = std::min(plan.one_of(std::vector<Duration>{5ms, 50ms, 250ms, 250ms, 500ms}),
                                                with_two_digits(plan.longest / 4)),
                            .from = plan.ready,
                            .to = in_whole_milliseconds(*plan.deadline)};
  for (MachineGroup& group : plan.scenario.machines)
    if (may_get_random_stalls(group)) group.stalls = stalls;
}

/// Most runs have few fault types, because a simple bug then shows sooner and its plan needs little shrinking.
void add_machine_patterns(MachinePlan& plan, bool has_bad_disk) {
  constexpr Odds thread_stalls{1, 4}, also_single_faults{1, 5};
  constexpr MachinePattern only_single_faults = nullptr;
  const std::vector<Weighted<MachinePattern>> styles{
      {3, add_stops_at_event}, {4, add_any_episode}, {3, only_single_faults}};
  const bool may_stall = plan.has_kind(name_of_stalls), stalls = may_stall && plan.chance(thread_stalls);
  if (has_bad_disk) add_any_bad_disk(plan);
  const bool has_damage = !has_bad_disk && (plan.kinds.size() == 1 || plan.half()) && add_tolerated_damage(plan);
  if (!has_damage || plan.half()) {
    // Restarts expose what a stall left half done, and matter most for a server that has no peer to disagree with.
    const bool prefers_stops = (stalls || plan.size() == 1) && plan.half();
    const MachinePattern style = prefers_stops ? add_stops_at_event : plan.weighted(styles);
    if (style == only_single_faults || !style(plan) || plan.chance(also_single_faults)) add_few_faults(plan);
  }
  if (stalls || (may_stall && plan.added().empty())) add_stalls(plan);
  if (plan.added().empty()) add_tolerated_damage(plan);
}

/// With another seed the boot may take longer, and a setup command need not survive a fault. An early fault therefore
/// waits for a packet of a working client, or begins later.
void wait_for_clients(const MachinePlan& plan, Fault& fault) {
  const Time safe = std::min(plan.ready + plan.ready.time_since_epoch() + 1s, plan.last_beginning);
  if (plan.working_clients == plan.clients || fault.at >= safe) return;
  if (!fault.when) {
    const Time latest = in_whole_milliseconds(*plan.deadline - fault.lasts.value_or(Duration{}));
    fault.when = {.event = TriggerEvent::Sends, .process = plan.working_clients, .latest = std::max(latest, fault.at)};
  } else if (fault.when->peer != Target{plan.working_clients}) {
    fault.at = safe;
  }
}

/// Adds the machine to `hit` if these remain a minority of its group. Returns whether `hit` now contains it.
bool join_minority(const MachinePlan& plan, ProcessId p, Nodes& hit) {
  if (std::ranges::count(hit, p) > 0) return true;
  const Nodes members = plan.machines_of(*placed_machines(plan.scenario).at(index(p)).group);
  if (2 * (without(members, hit).size() - 1) <= members.size()) return false;
  hit.push_back(p);
  return true;
}

/// The servers that the scenario itself stops come first, and then those with damaged disks, because their damage shows
/// when they restart. Then the first stops choose the minority, so that an episode stays whole.
void keep_stops_in_minority(MachinePlan& plan) {
  Nodes hit;
  for (const Fault& fault : plan.kept())
    if (const auto* stop = std::get_if<CrashFault>(&fault.what))
      for (const ProcessId p : named_processes(plan.scenario, stop->target).value_or(Nodes{}))
        join_minority(plan, p, hit);
  for (const Fault& fault : plan.added())
    if (const auto* disk = std::get_if<DiskFault>(&fault.what))
      for (const ProcessId p : std::get<Nodes>(disk->target)) join_minority(plan, p, hit);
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

void finish_machine_plan(MachinePlan& plan) {
  if (plan.model.minority) keep_stops_in_minority(plan);
  for (Fault& fault : plan.added()) wait_for_clients(plan, fault);
  plan.finish();
  sort_by_time(plan.added());
}

}  // namespace
}  // namespace patterns

bool may_damage_disks_of(const MachineGroup& group, const Scenario& scenario) {
  const auto is_of_disk = [](const Fault& fault) { return std::holds_alternative<DiskFault>(fault.what); };
  return !group.is_client && !group.tolerated.empty() && group.count >= 3 &&
         std::ranges::none_of(scenario.faults, is_of_disk);
}

std::vector<std::string> kinds_of_machine_faults(const Scenario& scenario, const std::optional<CustomModel>& custom) {
  if (std::ranges::all_of(scenario.machines, &MachineGroup::is_client)) return {};
  const CustomModel model = custom.value_or(CustomModel{.restarts = true, .late = true, .lost = true});
  const bool has_links = scenario.processes.count > 1;
  const auto may_damage = [&](const MachineGroup& group) { return may_damage_disks_of(group, scenario); };
  std::vector<std::string> kinds;
  const auto add_if = [&](bool is_possible, std::string_view kind) {
    if (is_possible && (model.only.empty() || std::ranges::count(model.only, kind) > 0)) kinds.emplace_back(kind);
  };
  add_if(model.late, ClockFault::about.name);
  add_if(model.restarts || model.crashes > 0, CrashFault::about.name);
  add_if(has_links && model.lost, CutFault::about.name);
  add_if(std::ranges::any_of(scenario.machines, may_damage), DiskFault::about.name);
  add_if(model.restarts || model.crashes > 0, about_kill.name);
  add_if(has_links && (model.lost || model.late), LinkFault::about.name);
  add_if(has_links && model.lost, PartitionFault::about.name);
  add_if(model.late, PauseFault::about.name);
  add_if(model.late, SlowFault::about.name);
  add_if(model.late && std::ranges::any_of(scenario.machines, patterns::may_get_random_stalls), name_of_stalls);
  return kinds;
}

Scenario with_machine_faults(const Scenario& base, std::uint64_t seed, const MachinePlanOptions& options) {
  Scenario scenario = base;
  scenario.seed = seed;
  patterns::MachinePlan plan(scenario, seed, options);
  if (plan.can_have_faults()) patterns::add_machine_patterns(plan, options.has_bad_disk);
  patterns::finish_machine_plan(plan);
  return scenario;
}

Scenario with_fault_at(Scenario parent, const FaultAim& aim, const MachinePlanOptions& options) {
  patterns::MachinePlan plan(parent, aim.seed, options);
  if (plan.can_have_faults()) add_fault_after(plan, aim.moment);
  patterns::finish_machine_plan(plan);
  return parent;
}

}  // namespace faultline
