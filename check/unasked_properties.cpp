#include "check/unasked_properties.hpp"

#include <algorithm>

#include "check/checks_of_clients.hpp"
#include "check/history/run_rules.hpp"

namespace faultline {
namespace {

/// Does the property apply only if a group has a certain key?
bool is_opt_in(const Finding& f) { return f.port == "LinuxClients" || (f.port == "LinuxServers" && f.check == "LOGS"); }

bool does_group_ask_for(const MachineGroup& group, const Finding& f) {
  if (f.check == check_of_client_history || f.check == check_of_recovery)
    return !history::model_of_group(group).empty();
  if (f.check == "CLIENTS") return group.is_client && !group.workload;
  return f.check != "LOGS" || (!group.forbidden.empty() && group.is_client == (f.port == "LinuxClients"));
}

}  // namespace

void remove_unasked_properties(std::vector<Finding>& findings, const Scenario& scenario) {
  std::erase_if(findings, [&](const Finding& f) {
    return f.reason == Reason::NotExercised && is_opt_in(f) && !scenario.expect.properties.contains(f.check) &&
           std::ranges::none_of(scenario.machines, [&](const auto& group) { return does_group_ask_for(group, f); });
  });
  for (Finding& f : findings) {
    if (f.reason != Reason::NotExercised || f.check != check_of_client_history) continue;
    if (history::rules_of_run(scenario).model.empty()) continue;
    f.reason = Reason::NoProgress;
    f.text = "no client with a history has started";
  }
}

}  // namespace faultline
