#include "nodes/machines/dead_parts.hpp"

#include <algorithm>

namespace faultline {

std::vector<DeadOperations> find_dead_operations(const HistoryOfRun& all, const history::Model& model,
                                                 const RecoveryRules& rules, Time since) {
  RecoveryLog clients(all, model, rules);
  clients.terms.healed = since;
  std::vector<DeadOperations> dead;
  for (const ClientStall& stall : find_stalls(clients.log, clients.terms)) {
    const auto& [scope, name] = clients.log.streams()[stall.stream];
    if (scope != OperationStream::Scope::Kind && scope != OperationStream::Scope::Part) continue;
    dead.push_back({.noun = name, .doubt = doubt_about_stall(stall, clients, all, rules)});
    for (const ClientAttempt* o : stall.attempts) dead.back().attempts.push_back(clients.origins[o->number]);
  }
  return dead;
}

std::string find_hanging_operation(const HistoryOfRun& all, const RecoveryRules& rules) {
  OperationLog log;
  for (std::size_t i = 0; i < all.history.operations.size(); ++i) {
    const history::Operation& o = all.history.operations[i];
    const MachineHistory::Place& place = all.of_machines.places[i];
    if ((place.ended && !all.contacts[i].was_cut) || place.ended_at < rules.finale) continue;
    log.add({.kind = log.add_stream(OperationStream::Scope::Kind, o.function),
             .client = log.add_stream(OperationStream::Scope::Client, all.of_machines.clients[o.client]),
             .invoked = o.invoked.at,
             .ended = std::min(place.ended_at, rules.end)});
  }
  const std::vector<ClientStall> stalls = find_stalls(log, {});
  return stalls.empty() ? "" : stalls.front().text;
}

std::string find_unanswered_writes(const HistoryOfRun& all, const history::Model& model, const RecoveryRules& rules) {
  const RecoveryLog clients(all, model, rules);
  for (const ClientStall& stall : find_stalls(clients.log, clients.terms))
    if (stall.stream == clients.writes) return stall.text;
  return "";
}

}  // namespace faultline
