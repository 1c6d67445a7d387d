// Which values of a sweep are measured for machines.
#include <algorithm>
#include <array>

#include "check/history/run_rules.hpp"
#include "machines/report/machines_report.hpp"
#include "run/sweep/values.hpp"

namespace faultline {

std::string why_machines_lack(const Scenario& scenario, const std::string& name) {
  constexpr std::array of_packets_and_faults{"messages", "between_regions", "work_between_regions", "lost",
                                             "traffic",  "skipped_faults",  "idle_faults",          "never_happened"};
  constexpr std::array of_history{"latency_p50", "latency_p99", "latency_max", "outage",  "downtime",
                                  "succeeded",   "failed",      "refused",     "unknown", "open"};
  if (scenario.machines.empty() || std::ranges::contains(of_packets_and_faults, name)) return "";
  if (!std::ranges::contains(values_of({}), name, &RunValue::name)) return "";
  const bool has_history = !history::rules_of_run(scenario).model.empty();
  const bool has_leader = std::ranges::any_of(scenario.machines, [](const auto& g) { return !g.leader.empty(); });
  std::string why = " for machines";
  if (std::ranges::contains(of_history, name))
    why = has_history ? "" : R"(, because no machine group has the key "workload" or "history")";
  else if (name == "leaderships" || name == "without_leader")
    why = has_leader ? "" : R"(, because no machine group has the key "leader")";
  return why.empty() ? "" : name + " is not measured" + why + ".";
}

}  // namespace faultline
