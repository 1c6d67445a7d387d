// Resolves the targets of a fault, such as "leader" or "random", at the moment at which it begins.
#include <algorithm>
#include <functional>
#include <set>

#include "sim/engine/engine.hpp"
#include "sim/process/fault_bound.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/reseed.hpp"

namespace faultline {
namespace {

/// The targets of a fault, in the order of its fields.
std::vector<Target*> targets_of(Fault& fault) {
  std::vector<Target*> all;
  for_each_target(fault, [&](Target& target, std::string_view) { all.push_back(&target); });
  return all;
}

/// The process that most processes hold for the leader.
std::optional<ProcessId> find_leader(std::span<const ProcessStatus> statuses) {
  std::map<ProcessId, std::size_t> votes;
  for (const ProcessStatus& status : statuses)
    if (status.up && status.leader) ++votes[*status.leader];
  const auto most = std::ranges::max_element(votes, {}, [](const auto& vote) { return vote.second; });
  return most == votes.end() ? std::nullopt : std::optional(most->first);
}

/// Keeps only the followers among the candidates. A process that still holds itself for the leader is none. If there is
/// a choice, it keeps those that are not `taken`, and of these the ones that know the leader.
void keep_followers(std::vector<ProcessId>& candidates, std::span<const ProcessStatus> statuses,
                    const std::set<ProcessId>& taken) {
  const auto leader = find_leader(statuses);
  std::erase_if(candidates,
                [&](ProcessId p) { return p == leader || (statuses[index(p)].up && statuses[index(p)].leader == p); });
  const auto prefer = [&](const auto& is_better) {
    if (std::ranges::any_of(candidates, is_better)) std::erase_if(candidates, std::not_fn(is_better));
  };
  prefer([&](ProcessId p) { return !taken.contains(p); });
  prefer([&](ProcessId p) { return statuses[index(p)].leader == leader; });
}

/// Keeps the first victims that may crash without exceeding the protocol's fault bound.
void keep_within_bound(std::vector<ProcessId>& victims, std::span<const ProcessStatus> statuses, const Engine& engine) {
  const std::uint32_t members = engine.deployment.members(engine.scenario.processes.count);
  const std::int64_t bound = fault_bound_of(*engine.deployment.main(), members).value_or(members);
  const auto is_down = [](const ProcessStatus& status) { return !status.up || status.is_recovering; };
  std::int64_t down = std::ranges::count_if(statuses.first(members), is_down);
  std::vector<ProcessId> kept;
  for (const ProcessId p : victims.empty() ? engine.ids : victims)
    if (index(p) >= members || is_down(statuses[index(p)]) || ++down <= bound) kept.push_back(p);
  victims = std::move(kept);
}

}  // namespace

/// The key of the random numbers for one line. It depends on the time and the kind of the line, and on the number of
/// lines before it with the same time and kind. So it stays the same if other lines change.
Key FaultInjector::key_of(std::size_t line, Stream what) const {
  const auto& plan = engine_.scenario.faults;
  const Fault& f = plan[line];
  const auto alike = std::count_if(plan.begin(), plan.begin() + static_cast<std::ptrdiff_t>(line),
                                   [&](const Fault& g) { return g.at == f.at && g.what.index() == f.what.index(); });
  const auto kind = std::visit([]<class F>(const F&) { return id_of(reflect::type_name<F>()); }, f.what);
  return Key(seed_at(engine_.scenario, f.at), what)
      .of(static_cast<std::uint64_t>(f.at.time_since_epoch().count()), kind, static_cast<std::uint64_t>(alike));
}

/// The processes that a target means now. `taken` has the processes of the other targets of the fault.
std::vector<ProcessId> FaultInjector::resolve_target(std::size_t line, std::size_t target_number, const Target& target,
                                                     std::span<const ProcessStatus> statuses,
                                                     const std::set<ProcessId>& taken) const {
  const Scenario& s = engine_.scenario;
  if (auto named = named_processes(s, target)) return std::move(*named);
  if (const auto role = event_role_of(target))
    return engine_.triggers ? engine_.triggers->processes_of(line, *role) : std::vector<ProcessId>{};
  if (const auto* named = std::get_if<RoleTarget>(&target); named && !is_follower(target)) {
    const EquipmentOfRun& machines = engine_.processes.equipment();
    const auto holder = machines.knows_role(named->role) ? machines.holder_of(named->role) : find_leader(statuses);
    return holder ? std::vector{*holder} : std::vector<ProcessId>{};
  }
  const Among among = about(s.faults[line]).among;
  std::vector<ProcessId> able;
  for (ProcessId p : engine_.ids) {
    const ProcessStatus& status = statuses[index(p)];
    const bool is_able = among == Among::Down ? !status.up : among == Among::Paused ? status.paused : status.up;
    if (is_able && engine_.deployment.takes_part(p)) able.push_back(p);
  }
  if (is_follower(target)) keep_followers(able, statuses, taken);
  const auto* random = std::get_if<RandomTarget>(&target);
  const auto count = std::min<std::size_t>(random ? random->count : 1, able.size());
  Draws draws(key_of(line, stream("target")).of(target_number));
  for (std::size_t i = 0; i < count; ++i) std::swap(able[i], able[i + draws.below(able.size() - i)]);
  able.resize(count);
  std::ranges::sort(able);
  return able;
}

ResolvedTargets FaultInjector::resolve(std::size_t line, std::span<const ProcessStatus> statuses) const {
  Fault fault = engine_.scenario.faults[line];
  const std::vector<Target*> targets = targets_of(fault);
  const bool has_follower = std::ranges::any_of(targets, [](const Target* t) { return is_follower(*t); });
  ResolvedTargets all{line, true, std::vector<std::vector<ProcessId>>(targets.size())};
  std::set<ProcessId> of_others;
  for (const bool followers : {false, true})  // followers come last, so that they can differ from the other targets
    for (std::size_t number = 0; number < targets.size(); ++number) {
      if (is_follower(*targets[number]) != followers) continue;
      const auto* list = std::get_if<std::vector<ProcessId>>(targets[number]);
      auto processes = resolve_target(line, number, *targets[number], statuses, of_others);
      all.hits = all.hits && !processes.empty();
      if (list && list->empty()) continue;  // all processes
      for (const ProcessId p : companions_of(*targets[number]))
        if (!std::ranges::contains(processes, p)) processes.push_back(p);
      if (has_follower) of_others.insert(processes.begin(), processes.end());
      all.targets[number] = std::move(processes);
    }
  if (const auto* crash = std::get_if<CrashFault>(&fault.what); crash && crash->within_bound && all.hits) {
    keep_within_bound(all.targets.front(), statuses, engine_);
    all.hits = !all.targets.front().empty();
  }
  if (!groups_of(fault) || !all.hits) return all;
  std::set<ProcessId> taken;  // random groups may overlap; a process then stays only in the first one
  std::erase_if(all.targets, [&](std::vector<ProcessId>& group) {
    std::erase_if(group, [&](ProcessId p) { return !taken.insert(p).second; });
    return group.empty();
  });
  return all;
}

}  // namespace faultline
