#include "run/campaign/missed_by_campaign.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "check/judge/missed_plan.hpp"
#include "faults/plan/recipe.hpp"
#include "faults/target.hpp"

namespace faultline {
namespace {

bool model_allows_actions(const FuzzTarget& target) {
  return !target.custom || target.custom->only.empty() ||
         std::ranges::contains(target.custom->only, ActionFault::about.name);
}

std::vector<std::string> describe_misses_of_campaign(const FuzzTarget& target, const FuzzReport& report) {
  std::vector<std::string> misses = describe_toothless_rules(*target.scenario);
  for (const auto& [role, runs] : report.roles)
    if (runs == 0) misses.push_back(text_of_vacant_role(role));
  const std::vector<Fault>& plan = target.scenario->faults;
  for (const std::size_t line : find_missed_faults(plan, report.tried.own_begun))
    misses.push_back(fmt::format("fault {} ({}) never began", line, about(plan[line]).name));
  for (const auto& [name, action] : report.tried.calls.operator_actions)
    if (action.succeeded == 0 && (action.ended > 0 || model_allows_actions(target)))
      misses.push_back(text_of_failed_action(name));
  return misses;
}

}  // namespace

void note_what_campaign_missed(const FuzzTarget& target, FuzzReport& report) {
  if (!report.bugs.empty() || report.tried.runs == 0) return;
  std::vector<std::string> misses;
  if (!report.missed_servers.empty()) misses.push_back(report.missed_servers);
  const bool has_own_rule = describe_target(target).why_missed != nullptr;
  if (!has_own_rule && !report.tried.has_random_fault)
    misses.emplace_back("no run had a random fault; use more runs, or a fault model that allows some");
  if (target.scenario && !reproduces_failure(*target.scenario))
    std::ranges::move(describe_misses_of_campaign(target, report), std::back_inserter(misses));
  report.missed_servers = join_misses(std::move(misses));
}

}  // namespace faultline
