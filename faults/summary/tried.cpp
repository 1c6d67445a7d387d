#include "faults/summary/tried.hpp"

#include <algorithm>

#include "check/judge/missed_plan.hpp"
#include "faults/target.hpp"

namespace faultline {
namespace {

/// "n::Raft" of "n::Raft::on".
std::string_view scope_of_mark(const MarkSite& site) {
  const auto colons = site.function.rfind("::");
  return site.function.substr(0, colons == std::string_view::npos ? 0 : colons);
}

TriedByRun::MarkOfRun to_mark_of_run(const MarkCount& count) {
  TriedByRun::MarkOfRun mark{.kind = count.kind, .was_true = count.times_true > 0, .was_false = count.times_false > 0};
  const auto known = known_marks();
  const auto site = std::ranges::find(known, count.site);
  if (site != known.end()) mark.site = static_cast<std::uint32_t>(site - known.begin());
  else mark.name = count.name;
  return mark;
}

/// Counts the run with this number, but only once.
void count_run_once(TriedByCampaign::Runs& runs, std::uint64_t number, bool is_effective) {
  if (std::exchange(runs.last, number) != number) ++runs.with;
  if (is_effective && std::exchange(runs.last_effective, number) != number) ++runs.effective;
}

}  // namespace

const std::vector<std::uint32_t>& first_sites_of_marks() {
  static const std::vector<std::uint32_t> firsts = [] {
    std::map<std::tuple<MarkKind, std::string_view, std::string_view>, std::uint32_t> by_mark;
    std::vector<std::uint32_t> all;
    for (const MarkSite* site : known_marks()) {
      const auto position = static_cast<std::uint32_t>(all.size());
      all.push_back(by_mark.try_emplace({site->kind, site->name, scope_of_mark(*site)}, position).first->second);
    }
    return all;
  }();
  return firsts;
}

std::uint8_t tried_kind_of(const Fault& fault, const Scenario& scenario) {
  const auto classify = describe_target(scenario).classify_fault;
  return classify != nullptr ? classify(fault) : static_cast<std::uint8_t>(fault.what.index());
}

std::string failed_syscall_of(const Fault& fault) {
  const auto* const syscall = std::get_if<SyscallFault>(&fault.what);
  if (syscall == nullptr || syscall->is_delay() || !fault.when) return "";
  return fault.when->text.substr(0, fault.when->text.find(' '));
}

TriedByRun tried_by(const Scenario& scenario, std::span<const Fault> own, const Deployment& deployment,
                    const JudgedRun& run, const SentTypes& sent) {
  TriedByRun tried{.sent = sent.all()};
  for (const auto& stack : deployment.stacks())
    for (const auto& [_, layer] : stack->layers())
      if (!std::ranges::contains(tried.algorithms, layer.algorithm->id))
        tried.algorithms.push_back(layer.algorithm->id);
  for (const MarkCount& count : run.marks.all()) tried.marks.push_back(to_mark_of_run(count));
  tried.plan.reserve(scenario.faults.size());
  tried.own_lines.resize(own.size());
  tried.own_begun.resize(own.size());
  for (std::size_t line = 0; line < scenario.faults.size(); ++line) {
    const Fault& fault = scenario.faults[line];
    const bool had_effect = run.fault_effects.at(line) > 0;
    tried.plan.push_back({tried_kind_of(fault, scenario), had_effect});
    if (had_effect && tried.failed_syscall.empty()) tried.failed_syscall = failed_syscall_of(fault);
    // Of several equal lines, the n-th of the run is the n-th of the user.
    auto equal_before = own.empty() ? 0 : std::ranges::count(std::span(scenario.faults).first(line), fault);
    const auto mine = std::ranges::find_if(own, [&](const Fault& f) { return f == fault && equal_before-- == 0; });
    if (mine == own.end()) {
      tried.has_random_fault = tried.has_random_fault || had_effect || !fault.when;
      continue;
    }
    const auto own_line = static_cast<std::size_t>(mine - own.begin());
    tried.own_lines[own_line] = had_effect;
    tried.own_begun[own_line] = line < run.faults.size() && has_fault_begun(fault, run.faults[line]);
  }
  return tried;
}

void TriedByCampaign::add(const TriedByRun& run) {
  ++runs;
  calls.add(run.calls);
  for (const std::uint32_t id : run.algorithms) ++algorithms[id];
  for (const std::uint32_t id : run.sent) ++sent[id];
  for (const TriedByRun::MarkOfRun& mark : run.marks) {
    Runs& of_mark =
        mark.name.empty() ? marks[first_sites_of_marks().at(mark.site)] : marks_of_programs[{mark.kind, mark.name}];
    if (mark.was_true || mark.was_false) count_run_once(of_mark, runs, mark.was_true);
  }
  for (const TriedByRun::LineOfPlan& line : run.plan) count_run_once(kinds_of_fault[line.kind], runs, line.had_effect);
  own_lines.resize(std::max(own_lines.size(), run.own_lines.size()));
  for (std::size_t line = 0; line < run.own_lines.size(); ++line) own_lines[line] += run.own_lines[line] ? 1 : 0;
  own_begun.resize(own_lines.size());
  for (std::size_t line = 0; line < run.own_begun.size(); ++line)
    if (run.own_begun[line]) own_begun[line] = true;
  has_random_fault = has_random_fault || run.has_random_fault;
}

}  // namespace faultline
