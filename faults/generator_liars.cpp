// Draws processes that lie. A liar either exists twice, or changes what it sends.
//
// A process that exists twice can do whatever an equivocating process does, and both copies follow their algorithm. So
// it finds most bugs with few events (Bano et al., Twins, OPODIS 2021).
#include <algorithm>

#include "faults/generator.hpp"
#include "sim/process/struct_names.hpp"
#include "sim/scenario/deploy.hpp"

namespace faultline {

/// A process with a role of its own, such as the only writer of a register, does not lie, because the port promises
/// nothing then.
void Generator::choose_liars(std::uint32_t count) {
  liars_ = shuffled_processes();
  if (half()) std::ranges::sort(liars_);                             // the first processes are the first leaders
  if (swarm_.lies_are_stale && liars_.size() > 1 && below(4) > 0) {  // old values matter most to the second leader
    std::ranges::sort(liars_);
    std::ranges::rotate(liars_, liars_.begin() + 1);
  }
  const auto& requests = stack_->root().algorithm->port->request_infos;
  if (std::ranges::any_of(requests, &RequestInfo::by_first)) std::erase(liars_, ProcessId{0});
  std::erase_if(liars_, [&](ProcessId p) { return index(p) >= s_.processes.members(); });
  // A given scenario may have liars already. They come first, so that no more processes lie than `count`.
  const Deployment given = deploy(s_);
  std::ranges::stable_partition(liars_, [&](ProcessId p) { return given.is_liar(p); });
  count = std::max<std::uint32_t>(count, std::ranges::count_if(liars_, [&](ProcessId p) { return given.is_liar(p); }));
  liars_.resize(std::min<std::size_t>(count, liars_.size()));
}

/// The copies of processes come last, because they have the last ids.
void Generator::add_lies() {
  if (liars_.empty()) return;
  if (swarm_.lies_are_stale) return add_stale_lies();
  const bool have_twins = below(2) == 0 && s_.processes.clients == 0 && s_.processes.twins.empty();
  if (!have_twins) return add_lies_of(liars_);
  for (ProcessId p : liars_) add_twin(p);
  if (chaos_.lost && half()) partition_twins();
  else if (below(3) > 0) separate_twins();
  if (below(4) == 0) add_lies_of(liars_);
}

/// Divides the honest processes in two.
std::array<std::vector<ProcessId>, 2> Generator::draw_sides() {
  std::array<std::vector<ProcessId>, 2> sides;
  for (std::uint32_t q = 0; q < s_.processes.members(); ++q)
    if (std::ranges::count(liars_, ProcessId{q}) == 0) sides[below(2)].push_back(ProcessId{q});
  return sides;
}

/// All copies hear all processes. The first copies talk to one side, and the second copies to the other side.
void Generator::separate_twins() {
  const auto sides = draw_sides();
  std::vector<ProcessId> copies;
  for (std::uint32_t q = s_.processes.members(); q < s_.processes.count; ++q) copies.push_back(ProcessId{q});
  if (!sides[0].empty()) s_.faults.push_back({Time{}, {}, CutFault{liars_, sides[0], false}});
  if (!sides[1].empty()) s_.faults.push_back({Time{}, {}, CutFault{copies, sides[1], false}});
}

/// One partition follows the other, and each has one copy of each liar on each side. So a copy also does not know what
/// the other copy has heard, like a liar that forgets its lock.
void Generator::partition_twins() {
  Time from{};
  for (auto left = 1 + below(4); left > 0 && from < Time{active_}; --left) {
    const Duration rest = Time{active_} - from, lasts = left == 1 ? rest : part_of(rest) + Duration(1);
    auto side = draw_sides()[0];
    side.insert(side.end(), liars_.begin(), liars_.end());
    std::ranges::sort(side);
    s_.faults.push_back({from, lasts, PartitionFault{{side}}});
    from += lasts;
  }
}

/// The client of the copy makes the same requests, but with the opposite flags.
void Generator::add_twin(ProcessId p) {
  const ProcessId twin{s_.processes.count++};
  s_.processes.twins.push_back(p);
  std::vector<Work> more;
  for (const Work& work : s_.workload) {
    if (work.by != std::vector{p}) continue;
    more.push_back(work);
    more.back().by = {twin};
    for (auto& [_, value] : more.back().fields)
      if (value == "true" || value == "false") value = value == "true" ? "false" : "true";
  }
  s_.workload.insert(s_.workload.end(), more.begin(), more.end());
}

void Generator::add_lies_of(const std::vector<ProcessId>& liars) {
  auto kinds = all_drawn_kinds();
  std::erase_if(kinds, [](const DrawnKind& kind) { return kind.breaks != Breaks::Honesty; });
  for (auto n = 1 + below(4); n > 0; --n) {
    Fault fault = draw_fault(kinds);
    if (half()) fault.at = {};
    if (half()) fault.lasts.reset();
    if (auto* lie = std::get_if<LieFault>(&fault.what)) {
      const bool together = half();
      lie->target = together ? liars : std::vector{liars[below(liars.size())]};
    }
    s_.faults.push_back(fault);
  }
}

/// All liars send old values of one type, or act on them. Then the messages of the leader are often held while it
/// serves a request. So it has come further than the others, and the next leader has something to undo.
void Generator::add_stale_lies() {
  const std::string value = draw_passed_on(names_of_sent_structs(*stack_));
  if (value.empty()) return add_lies_of(liars_);
  LieFault lie;
  lie.target = liars_;
  lie.value = value;
  if (below(3) > 0) lie.hears = LiarHears::Stale;
  else {
    lie.says = Says::Stale;
    if (half()) lie.to = some_processes(count_targets());
    if (half()) lie.value.clear();
  }
  Time request = draw_time();
  if (!s_.workload.empty()) request = std::min(s_.workload[below(s_.workload.size())].first(), Time{active_});
  const Time from = half() ? Time{} : request;
  s_.faults.push_back({from, {}, lie});
  if (below(8) == 0) s_.faults.back().lasts = draw_length_from(from);
  if (has_leader_ && chaos_.late && below(8) > 0) {
    const Time at = std::min(request + part_of(shortened(4 * longest_delay_, 4)), Time{active_});
    HoldFault hold;
    hold.from = RoleTarget{"leader"};
    s_.faults.push_back({at, std::min(part_of(8 * unit_), Time{active_ + unit_} - at), hold});
  }
  if (below(4) == 0) add_lies_of(liars_);
}

/// Draws one of the names of structs, or returns "" if there are none. It prefers a struct that several messages have,
/// because such a struct is what processes pass on as a proof.
std::string Generator::draw_passed_on(const std::vector<std::string>& names) {
  std::string name;
  for (int tries = 0; !names.empty() && tries < 4 && std::ranges::count(names, name) < 2; ++tries)
    name = names[below(names.size())];
  return name;
}

}  // namespace faultline
