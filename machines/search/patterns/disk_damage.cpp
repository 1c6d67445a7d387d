// Disk faults: those that a group declares to tolerate, or any for a campaign outside the fault model.
#include "machines/search/plan.hpp"
#include "machines/search/random_faults.hpp"

namespace faultline::patterns {
namespace {

/// `word` is the name of a field of the fault.
DiskFault bad_disk(MachinePlan& plan, std::string_view word, const Nodes& target) {
  DiskFault disk{.target = target};
  if (word == "slow") disk.slow = plan.one_of(std::vector<std::uint32_t>{10, 100, 1000});
  else if (word == "full") disk.full = true;
  else if (word == "errors") disk.errors = plan.one_of(std::vector<double>{0.01, 0.1, 1.0});
  else if (word == "rot") disk.rot = plan.one_of(std::vector<std::uint32_t>{1, 1, 3, 10, 100});
  else if (word == "wiped") disk.wiped = true;
  else if (word == "forgets") disk.forgets = plan.log_uniform(10ms, 1s);
  else throw std::logic_error("a disk has no fault " + std::string(word));
  return disk;
}

/// A program notices most damage only when it restarts. If the others restart too, the damaged server may be elected.
void add_damage(MachinePlan& plan, const MachineGroup& group, ProcessId p) {
  constexpr Odds no_restart{1, 8};
  const DiskFault disk = bad_disk(plan, std::string(plan.one_of(random_damages_of(group))), {p});
  const Time at = plan.beginning();
  const bool is_instant = disk.rot > 0 || disk.wiped;
  const Duration lasts =
      is_instant ? Duration(1ms) : std::min(plan.length_from(at), with_two_digits((*plan.deadline - at) / 2));
  if (!plan.stops.empty() && (disk.wiped || !plan.chance(no_restart))) {
    const Duration down = std::max<Duration>(plan.short_downtime(), 2ms);
    const Time stop = is_instant ? at : at + lasts / 10 * 9;  // a disk forgets only while its fault is in force
    const std::string kind = disk.forgets > Duration{} ? plan.stops.front() : plan.one_of(plan.stops);
    plan.add_absence({stop}, down, plan.half() ? Nodes{p} : plan.machines_of(group), kind);
  }
  plan.add_at({at}, lasts, disk);
}

}  // namespace

std::vector<std::string> random_damages_of(const MachineGroup& group) {
  std::vector<std::string> words = group.tolerated;
  if (group.count < 3) std::erase_if(words, [](const std::string& word) { return word != "full" && word != "errors"; });
  return words;
}

/// Call this at most once for a plan, so that the damaged servers remain a minority.
bool add_tolerated_damage(MachinePlan& plan) {
  constexpr Odds twice{1, 3};
  if (!plan.has_kind(DiskFault::about.name)) return false;
  std::vector<const MachineGroup*> groups;
  for (const MachineGroup& group : plan.scenario.machines)
    if (may_damage_disks_of(group, plan.scenario)) groups.push_back(&group);
  const MachineGroup& group = *plan.one_of(groups);
  const std::size_t count = plan.between(1, std::max((group.count - 1) / 2, 1U));
  for (const ProcessId p : plan.thinned(plan.machines_of(group), count))
    for (auto times = plan.chance(twice) ? 2 : 1; times > 0; --times) add_damage(plan, group, p);
  return true;
}

void add_any_bad_disk(MachinePlan& plan) {
  const auto word = plan.one_of(std::vector<std::string_view>{"slow", "full", "errors", "rot", "wiped", "forgets"});
  const Time at = plan.beginning();
  const Duration lasts = plan.length_from(at);
  plan.add_at({at}, lasts, bad_disk(plan, word, plan.thinned(plan.nodes, 1)));
}

}  // namespace faultline::patterns
