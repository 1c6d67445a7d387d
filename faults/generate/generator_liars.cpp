// Draws processes that lie. A liar either exists twice, or changes what it sends.
//
// A process that exists twice can do whatever an equivocating process does, and both copies follow their algorithm. So
// it finds most bugs with few events (Bano et al., Twins, OPODIS 2021).
#include "faults/patterns/patterns.hpp"

#include "sim/process/struct_names.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline::patterns {
namespace {

/// Divides the honest processes in two.
std::array<Nodes, 2> draw_sides(SwarmPlan& plan) {
  std::array<Nodes, 2> sides;
  for (std::uint32_t q = 0; q < plan.scenario.processes.members(); ++q)
    if (std::ranges::count(plan.liars, ProcessId{q}) == 0) sides[plan.below(2)].push_back(ProcessId{q});
  return sides;
}

/// All copies hear all processes. The first copies talk to one side, and the second copies to the other side.
void separate_twins(SwarmPlan& plan) {
  const auto sides = draw_sides(plan);
  Nodes copies;
  for (std::uint32_t q = plan.scenario.processes.members(); q < plan.scenario.processes.count; ++q)
    copies.push_back(ProcessId{q});
  if (!sides[0].empty()) plan.add_unchecked({Time{}, {}, CutFault{plan.liars, sides[0], false}});
  if (!sides[1].empty()) plan.add_unchecked({Time{}, {}, CutFault{copies, sides[1], false}});
}

/// One partition follows the other, and each has one copy of each liar on each side. So a copy also does not know what
/// the other copy has heard, like a liar that forgets its lock.
void partition_twins(SwarmPlan& plan) {
  Time from{};
  for (auto left = plan.between(1, 4); left > 0 && from < Time{plan.active}; --left) {
    const Duration rest = Time{plan.active} - from, lasts = left == 1 ? rest : plan.part_of(rest) + Duration(1);
    plan.add({from, lasts, PartitionFault{{sorted_union(draw_sides(plan)[0], plan.liars)}}});
    from += lasts;
  }
}

/// The client of the copy makes the same requests, but with the opposite flags.
void add_twin(SwarmPlan& plan, ProcessId p) {
  const ProcessId twin{plan.scenario.processes.count};
  plan.set_process_count(plan.scenario.processes.count + 1);
  plan.scenario.processes.twins.push_back(p);
  std::vector<Work> more;
  for (const Work& work : plan.scenario.workload) {
    if (work.by != std::vector{p}) continue;
    more.push_back(work);
    more.back().by = {twin};
    for (auto& [_, value] : more.back().fields)
      if (value == "true" || value == "false") value = value == "true" ? "false" : "true";
  }
  plan.scenario.workload.insert(plan.scenario.workload.end(), more.begin(), more.end());
}

void add_lies_of(SwarmPlan& plan, const Nodes& liars) {
  auto kinds = all_drawn_kinds();
  std::erase_if(kinds, [](const DrawnKind& kind) { return kind.breaks != Breaks::Honesty; });
  for (auto n = plan.between(1, 4); n > 0; --n) {
    Fault fault = plan.draw_fault(kinds);
    if (plan.half()) fault.at = {};
    if (plan.half()) fault.lasts.reset();
    if (auto* lie = std::get_if<LieFault>(&fault.what)) {
      const bool together = plan.half();
      lie->target = together ? liars : std::vector{plan.one_of(liars)};
    }
    plan.add(fault);
  }
}

/// Draws one of the names of structs, or returns "" if there are none. It prefers a struct that several messages have,
/// because such a struct is what processes pass on as a proof.
std::string draw_passed_on(SwarmPlan& plan, const std::vector<std::string>& names) {
  std::string name;
  for (int tries = 0; !names.empty() && tries < 4 && std::ranges::count(names, name) < 2; ++tries)
    name = plan.one_of(names);
  return name;
}

/// All liars send old values of one type, or act on them. Then the messages of the leader are often held while it
/// serves a request. So it has come further than the others, and the next leader has something to undo.
void add_stale_lies(SwarmPlan& plan) {
  constexpr Odds sends_stale{1, 3}, temporary{1, 8}, spares_leader{1, 8}, other_lies{1, 4};
  const std::string value = draw_passed_on(plan, names_of_sent_structs(*plan.stack));
  if (value.empty()) return add_lies_of(plan, plan.liars);
  LieFault lie;
  lie.target = plan.liars;
  lie.value = value;
  if (!plan.chance(sends_stale)) lie.hears = LiarHears::Stale;
  else {
    lie.says = Says::Stale;
    if (plan.half()) lie.to = plan.some_processes(plan.size());
    if (plan.half()) lie.value.clear();
  }
  Time request = plan.draw_time();
  if (!plan.scenario.workload.empty())
    request = std::min(plan.one_of(plan.scenario.workload).first(), Time{plan.active});
  const Time from = plan.half() ? Time{} : request;
  plan.add({from, {}, lie});
  if (plan.chance(temporary)) plan.scenario.faults.back().lasts = plan.draw_length_from(from);
  if (plan.has_leader && plan.model.late && !plan.chance(spares_leader)) {
    const Time at = std::min(request + plan.any_scale(4 * plan.longest_delay, 4), Time{plan.active});
    HoldFault hold;
    hold.from = current_leader();
    plan.add({at, plan.part_of(8 * plan.unit), hold});
  }
  if (plan.chance(other_lies)) add_lies_of(plan, plan.liars);
}

}  // namespace

/// A process with a role of its own, such as the only writer of a register, does not lie, because the port promises
/// nothing then.
void choose_liars(SwarmPlan& plan, std::uint32_t count) {
  constexpr Odds any_order{1, 4};
  plan.liars = plan.shuffled(plan.nodes);
  if (plan.half()) std::ranges::sort(plan.liars);  // the first processes are the first leaders
  if (plan.lies_are_stale && plan.liars.size() > 1 && !plan.chance(any_order)) {
    std::ranges::sort(plan.liars);
    std::ranges::rotate(plan.liars, plan.liars.begin() + 1);  // old values matter most to the second leader
  }
  const auto& requests = plan.port().request_infos;
  if (std::ranges::any_of(requests, &RequestInfo::by_first)) std::erase(plan.liars, ProcessId{0});
  std::erase_if(plan.liars, [&](ProcessId p) { return index(p) >= plan.scenario.processes.members(); });
  // A given scenario may have liars already. They come first, so that no more processes lie than `count`.
  const Deployment given = deploy(plan.scenario);
  std::ranges::stable_partition(plan.liars, [&](ProcessId p) { return given.is_liar(p); });
  count =
      std::max<std::uint32_t>(count, std::ranges::count_if(plan.liars, [&](ProcessId p) { return given.is_liar(p); }));
  plan.liars.resize(std::min<std::size_t>(count, plan.liars.size()));
}

/// The copies of processes come last, because they have the last ids.
void add_lies(SwarmPlan& plan) {
  constexpr Odds connected_twins{1, 3}, twins_also_lie{1, 4};
  if (plan.liars.empty()) return;
  if (plan.lies_are_stale) return add_stale_lies(plan);
  const bool have_twins = plan.half() && plan.scenario.processes.clients == 0 && plan.scenario.processes.twins.empty();
  if (!have_twins) return add_lies_of(plan, plan.liars);
  for (ProcessId p : plan.liars) add_twin(plan, p);
  if (plan.model.lost && plan.half()) partition_twins(plan);
  else if (!plan.chance(connected_twins)) separate_twins(plan);
  if (plan.chance(twins_also_lie)) add_lies_of(plan, plan.liars);
}

}  // namespace faultline::patterns
