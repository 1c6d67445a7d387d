#include "check/judge/unasked_properties.hpp"

#include <algorithm>

#include "check/history/run_rules.hpp"
#include "check/judge/downgrades.hpp"
#include "check/machines/default_checks.hpp"

namespace faultline {
namespace {

/// Does the property apply only if a group has a certain key?
bool is_opt_in(const Finding& f) { return f.port == "LinuxClients" || (f.port == "LinuxServers" && f.check != "RUNS"); }

bool does_group_ask_for(const MachineGroup& group, const Finding& f) {
  if (f.check == check_of_client_history || f.check == check_of_recovery)
    return !history::model_of_group(group).empty();
  if (f.check == "CLIENTS") return group.is_client && !group.workload;
  const bool is_of_port = group.is_client == (f.port == "LinuxClients");
  if (f.check == "FINISHES") return is_of_port && group.must_finish;
  if (f.check == "AGREES") return is_of_port && !group.agreed.empty();
  if (f.check == "EXCLUSIVE") return is_of_port && group.exclusive;
  return f.check != "LOGS" || (is_of_port && !group.forbidden.empty());
}

}  // namespace

void remove_unasked_properties(std::vector<Finding>& findings, const Scenario& scenario) {
  std::erase_if(findings, [&](const Finding& f) {
    return f.reason == Reason::NotExercised && is_opt_in(f) && !scenario.expect.properties.contains(f.check) &&
           std::ranges::none_of(scenario.machines, [&](const auto& group) { return does_group_ask_for(group, f); });
  });
  apply_downgrades(DowngradeStage::Requested, findings, {.scenario = &scenario});
}

}  // namespace faultline
