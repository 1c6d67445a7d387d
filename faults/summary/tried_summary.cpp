#include "faults/summary/tried_summary.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "faults/summary/stalls.hpp"
#include "sim/fault/kill.hpp"

namespace faultline {
namespace {

template <class Key, class Value> Value value_or_zero(const std::map<Key, Value>& map, const Key& key) {
  const auto at = map.find(key);
  return at == map.end() ? Value{} : at->second;
}

/// Is the mark in a function of the struct of the algorithm, or of a struct inside it?
bool is_in_algorithm(const MarkSite& site, const Algorithm& algorithm) {
  const std::string scope = "::" + std::string(algorithm.name.substr(0, algorithm.name.find('<'))) + "::";
  return ("::" + std::string(site.function)).find(scope) != std::string::npos;
}

/// A mark that is in no algorithm of the catalog may be called by any of them, so it concerns each campaign.
bool concerns_campaign(const MarkSite& site, const TriedByCampaign& tried) {
  bool is_in_other = false;
  for (const Algorithm* algorithm : catalog().all_algorithms()) {
    if (!is_in_algorithm(site, *algorithm)) continue;
    if (tried.algorithms.contains(algorithm->id)) return true;
    is_in_other = true;
  }
  return !is_in_other;
}

std::vector<TriedSummary::MarkRow> summarize_marks(const TriedByCampaign& tried) {
  std::vector<TriedSummary::MarkRow> rows;
  for (const std::uint32_t position : std::set(first_sites_of_marks().begin(), first_sites_of_marks().end())) {
    const MarkSite& site = *known_marks()[position];
    const auto runs = value_or_zero(tried.marks, position);
    if (runs.with == 0 && !concerns_campaign(site, tried)) continue;
    rows.push_back({site.kind, std::string(site.name), std::string(site.file) + ":" + std::to_string(site.line),
                    runs.with, runs.effective});
  }
  for (const auto& [mark, runs] : tried.marks_of_programs)
    rows.push_back({mark.first, mark.second, "", runs.with, runs.effective});
  std::ranges::sort(rows, {}, [](const auto& row) { return std::tie(row.kind, row.name, row.place); });
  return rows;
}

std::vector<TriedSummary::MessageRow> summarize_messages(const TriedByCampaign& tried) {
  std::map<std::string_view, TriedSummary::MessageRow> by_type;
  for (const Algorithm* algorithm : catalog().all_algorithms()) {
    if (!tried.algorithms.contains(algorithm->id)) continue;
    for (const Type* type : algorithm->messages)
      by_type.try_emplace(type->name,
                          TriedSummary::MessageRow{std::string(type->name), value_or_zero(tried.sent, type->id),
                                                   std::string(algorithm->name)});
  }
  std::vector<TriedSummary::MessageRow> rows;
  rows.reserve(by_type.size());
  for (auto& [_, row] : by_type) rows.push_back(std::move(row));
  return rows;
}

}  // namespace

TriedSummary summarize_tried(const TriedByCampaign& tried, std::span<const Fault> own_plan) {
  TriedSummary summary{summarize_marks(tried), summarize_messages(tried), {}, {}, tried.calls};
  std::uint8_t next_kind = 0;
  for_each_fault_kind([&]<class F>() {
    const auto runs = value_or_zero(tried.kinds_of_fault, next_kind++);
    // Few systems accept these kinds, so a campaign without them has left nothing untried.
    if (runs.with == 0 && (F::about.needs_machines || std::is_same_v<F, StateCorruptionFault>)) return;
    // Campaigns generate clock faults and single crashes instead.
    if ((std::is_same_v<F, TimeoutFault> || std::is_same_v<F, ChurnFault>) && runs.with == 0) return;
    if (std::is_same_v<F, BuggifyFault> && runs.with == 0 && known_buggify_branches().empty()) return;
    constexpr bool only_ends_others = requires { typename F::Ends; } || requires { F::ends_cuts; };
    summary.faults.push_back({std::string(F::about.name), runs.with, runs.effective, only_ends_others});
  });
  for (const auto& [kind, name] :
       {std::pair{tried_kind_of_kills, about_kill.name}, std::pair{tried_kind_of_stalls, name_of_stalls}})
    if (const auto runs = value_or_zero(tried.kinds_of_fault, kind); runs.with > 0)
      summary.faults.push_back({std::string(name), runs.with, runs.effective});
  for (std::size_t line = 0; line < own_plan.size(); ++line)
    summary.plan.push_back(
        {sentence_with_events(own_plan[line]), line < tried.own_lines.size() ? tried.own_lines[line] : 0});
  return summary;
}

}  // namespace faultline
