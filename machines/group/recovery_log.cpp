#include "machines/group/recovery_log.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "check/clients/vacuity.hpp"
#include "check/history/verdict/history_verdict.hpp"
#include "check/history/workloads/transfer.hpp"
#include "check/history/workloads/workloads.hpp"
#include "sim/core/json.hpp"

namespace faultline {
namespace {

/// The keys that a write changes, or that a read reads.
std::set<history::Value> keys_in_question(const history::Operation& o, const history::Model& model) {
  std::set<history::Value> keys;
  if (takes_steps(model.find(o.function)->takes) && is_write(o, model)) {
    for (const history::Value& step : *o.argument.as<history::Value::List>()) {
      const history::Value::List& parts = *step.as<history::Value::List>();
      if (parts.front() != history::Value("r")) keys.insert(parts.at(1));
    }
    return keys;
  }
  if (const auto order = o.function == "transfer" ? history::transfer_order(o.argument) : std::nullopt)
    return {order->from, order->to};
  for (const history::Value& key : model.touches(o))
    if (!key.nil()) keys.insert(key);
  return keys;
}

ClientAttempt::Outcome outcome_in_log(const HistoryOfRun& all, std::size_t i, Time finale) {
  using enum ClientAttempt::Outcome;
  const history::Outcome outcome = all.history.operations[i].outcome;
  const MachineHistory::Place& place = all.of_machines.places[i];
  if (outcome == history::Outcome::Returned) return Succeeded;
  if (all.contacts[i].was_cut || (!place.ended && place.ended_at >= finale)) return Pending;
  return place.ended ? Failed : TimedOut;
}

bool has_final_response(const HistoryOfRun& all) {
  return std::ranges::any_of(all.history.operations,
                             [](const auto& o) { return o.is_final && o.outcome == history::Outcome::Returned; });
}

AvailabilityTerms terms_of_recovery(const RecoveryRules& rules) {
  const std::size_t other_servers = std::max<std::size_t>(rules.servers.size(), 1) - 1;  // they are tried in turn
  return {.healed = rules.calm,
          .has_lasting_fault = !rules.lasting.empty(),
          .bound = rules.limit > Duration{} ? std::min(rules.limit, default_response_bound) : default_response_bound,
          .least_failures = few_failures + other_servers,
          .deadline = rules.lasting.empty() ? rules.limit : Duration{},
          .least_evidence = many_failures};
}

}  // namespace

RecoveryLog::RecoveryLog(const HistoryOfRun& all, const history::Model& model, const RecoveryRules& rules)
    : terms(terms_of_recovery(rules)),
      writes(log.add_stream(OperationStream::Scope::Kind, "write")),
      reads(log.add_stream(OperationStream::Scope::Kind, "read")) {
  using Scope = OperationStream::Scope;
  std::map<std::uint64_t, StreamId> clients;
  std::map<std::pair<StreamId, history::Value>, StreamId> functions, keys;
  // A workload repeats a final read at a server that fails it, also after it has read the other servers.
  const bool repeats_final_reads = has_final_response(all);
  const bool may_ask_faulty_server = terms.has_lasting_fault && rules.servers.size() > 1;
  for (std::size_t i = 0; i < all.history.operations.size(); ++i) {
    const history::Operation& o = all.history.operations[i];
    const MachineHistory::Place& place = all.of_machines.places[i];
    const OperationContact& contact = all.contacts[i];
    const bool is_mismatch = may_be_mismatch(all, model, i);
    ClientAttempt entry{.outcome = outcome_in_log(all, i, rules.finale),
                        .is_conclusive = all.is_of_workload(i) && place.ended && !contact.is_server_alive &&
                                         !contact.has_missed_server && !may_ask_faulty_server,
                        .invoked = o.invoked.at,
                        .ended = std::min(place.ended_at, rules.end),
                        .record = place.ended.value_or(place.invoked)};
    if (!entry.has_succeeded() && (is_mismatch || (repeats_final_reads && o.is_final && all.is_of_workload(i))))
      continue;
    entry.client = log.stream_for(clients, o.client, Scope::Client, [&] { return all.of_machines.clients[o.client]; });
    if (terms.has_lasting_fault) terms.excused.insert(entry.client);
    if (!is_mismatch) {
      entry.kind = is_write(o, model) ? writes : reads;
      for (const history::Value& key : keys_in_question(o, model))
        entry.more_parts.push_back(log.stream_for(keys, {entry.kind, key}, Scope::Part, [&] {
          return fmt::format("{} of the key {}", log.streams()[entry.kind].name, history::brief_text(key));
        }));
      entry.part = log.stream_for(functions, {entry.kind, history::Value(o.function)}, Scope::Part,
                                  [&] { return "operation " + json::encode(o.function); });
    }
    log.add(std::move(entry));
    origins.push_back(i);
  }
}

bool may_be_mismatch(const HistoryOfRun& all, const history::Model& model, std::size_t operation) {
  const history::Operation& o = all.history.operations[operation];
  return was_refused(o, model) || (!all.is_of_workload(operation) && o.outcome == history::Outcome::Failed &&
                                   model.find(o.function)->returns == history::Returns::Success);
}

std::string doubt_about_stall(const ClientStall& stall, const RecoveryLog& clients, const HistoryOfRun& all,
                              const RecoveryRules& rules) {
  if (std::ranges::none_of(stall.attempts, &ClientAttempt::has_failed))
    return "if such a long wait is acceptable, give the client a shorter timeout";
  const auto machine = [&](const auto& o) { return all.of_machines.places[clients.origins[o.number]].machine; };
  std::set<ProcessId> once_served;  // the request of another client may never have been valid
  for (const ClientAttempt& o : clients.log.operations())
    o.each_stream([&](StreamId stream) {
      if (stream == stall.stream && o.has_succeeded()) once_served.insert(machine(o));
    });
  std::multiset<std::string> asked;
  for (const ClientAttempt* o : stall.attempts) {
    const std::size_t i = clients.origins[o->number];
    if (!all.is_of_workload(i))
      return R"(see the program's log; a response that is not an error, such as "empty", must be printed as "ok")";
    if (all.contacts[i].is_server_alive)
      return "a healthy server may also reject requests, so see its log for the cause";
    if (once_served.contains(machine(*o))) asked.insert(all.contacts[i].server);
  }
  if (asked.size() < std::min(stall.attempts.size(), many_failures))
    return "some of these clients have never succeeded, so check their request";
  return asked.size() >= many_failures && std::ranges::includes(asked, rules.servers) ? "" : advice_to_run_longer;
}

std::string find_refused_writes(const HistoryOfRun& all, const history::Model& model, const RecoveryRules& rules) {
  std::vector<Time> granted;
  std::vector<const history::Operation*> refused;  // since the last of those
  for (const history::Operation& o : all.history.operations) {
    if (o.invoked.at < rules.calm || !is_write(o, model)) continue;
    if (was_refused(o, model)) refused.push_back(&o);
    if (!is_acknowledged_write(o, model)) continue;
    granted.push_back(o.invoked.at);
    refused.clear();
  }
  if (refused.size() < (granted.empty() ? few_failures : many_failures)) return "";
  if (!granted.empty() && !has_ceased(granted, refused.back()->invoked.at)) return "";
  return fmt::format("no write succeeded from {} on, because each {} that got a response was refused",
                     text_of(refused.front()->invoked.at), refused.front()->function);
}

std::string find_dead_server(const HistoryOfRun& all, const RecoveryRules& rules) {
  const std::vector<history::Operation>& operations = all.history.operations;
  if (std::ranges::none_of(operations, &history::Operation::is_final)) return "";  // HISTORY tells that
  std::set<std::string> alive, had_time;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const OperationContact& contact = all.contacts[i];
    if (!operations[i].is_final || !all.of_machines.places[i].ended) continue;
    if (contact.is_server_alive) alive.insert(contact.server);
    if (!contact.was_cut && operations[i].invoked.at >= rules.calm) had_time.insert(contact.server);
  }
  for (const std::string& server : rules.servers) {
    if (alive.contains(server)) continue;
    const auto is_its_read = [&](const history::Operation& o) {
      return o.is_final && all.contacts[static_cast<std::size_t>(&o - operations.data())].server == server;
    };
    return "the machine of server " + server + " is up, but the server has neither served nor rejected a final read" +
           all.usual_error(is_its_read) +
           (had_time.contains(server) ? ""
                                      : R"(; the final-read phase was too short for that, so try a later "until")");
  }
  return "";
}

std::string find_silent_program(const HistoryOfRun& all, const RecoveryRules& rules) {
  std::vector<Time> events;
  std::optional<std::size_t> last;  // an operation of the program that ran longest
  for (std::size_t i = 0; i < all.history.operations.size(); ++i) {
    const MachineHistory::Place& place = all.of_machines.places[i];
    events.push_back(place.ended ? place.ended_at : all.history.operations[i].invoked.at);
    if (!all.is_of_workload(i) && all.command_ends[i] >= (last ? all.command_ends[*last] : rules.finale)) last = i;
  }
  if (!last || !has_ceased(events, std::min(all.command_ends[*last], rules.end))) return "";
  if (has_final_response(all) && std::ranges::max(events) >= rules.finale) return "";
  return fmt::format("no client printed an event after {}, although the command of {} kept running",
                     text_of(std::ranges::max(events)), all.of_machines.clients[all.history.operations[*last].client]);
}

}  // namespace faultline
