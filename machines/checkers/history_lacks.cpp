#include "machines/checkers/history_lacks.hpp"

#include <algorithm>
#include <set>

#include "check/clients/vacuity.hpp"
#include "check/history/verdict/history_verdict.hpp"
#include "check/history/workloads/workloads.hpp"
#include "sim/core/json.hpp"

namespace faultline {
namespace {

/// The operations of workloads that took their results from answers, by function.
std::map<std::string, std::vector<std::size_t>> operations_with_results(const HistoryOfRun& all,
                                                                        const history::Model& model) {
  std::map<std::string, std::vector<std::size_t>> found;
  for (std::size_t i = 0; i < all.history.operations.size(); ++i) {
    const history::Operation& o = all.history.operations[i];
    if (all.is_of_workload(i) && o.outcome == history::Outcome::Returned && model.observes(o))
      found[o.function].push_back(i);
  }
  return found;
}

/// An upgrade is a disturbance too. A fault at the time 0 shows only in the other facts.
bool may_have_lost_data(const RunFacts& run) {
  return run.last_disturbance > Time{} || run.has_lasting_fault || !run.fair || !run.disks_honest ||
         std::ranges::contains(run.crashed, true);
}

/// Had the server of this read acknowledged a write before? Otherwise it may be a replica that is behind.
bool follows_write_to_its_server(const HistoryOfRun& all, const history::Model& model, std::size_t read) {
  const std::vector<history::Operation>& operations = all.history.operations;
  for (std::size_t i = 0; i < read; ++i) {
    const history::Operation& o = operations[i];
    const bool is_same_place = o.key == operations[read].key && all.contacts[i].server == all.contacts[read].server;
    if (is_acknowledged_write(o, model) && is_same_place && o.precedes(operations[read])) return true;
  }
  return false;
}

/// A healthy server may need this many times as long for a read as another read took.
constexpr int latency_margin = 2;

/// Whether the end of the run interrupted a series of successful final reads.
bool ended_during_final_reads(const HistoryOfRun& all, const RunFacts& run) {
  return !run.early_finish && std::ranges::any_of(all.history.operations, [&](const history::Operation& o) {
    return o.is_final && o.outcome == history::Outcome::Returned &&
           run.end - o.returned.at < latency_margin * (o.returned.at - o.invoked.at);
  });
}

struct FinalReadsOfServer {
  std::set<history::Value> keys;  // that were read to their end, or whose read has failed
  bool has_responded = false;     // to any read
  bool was_silent = false;        // for any read that was not cut short
};

std::map<std::string, FinalReadsOfServer> final_reads_by_server(const HistoryOfRun& all, const history::Model& model) {
  std::map<std::string, FinalReadsOfServer> servers;
  for (std::size_t i = 0; i < all.history.operations.size(); ++i) {
    const history::Operation& o = all.history.operations[i];
    const OperationContact& contact = all.contacts[i];
    if (!o.is_final || !all.of_machines.places[i].ended || contact.was_cut) continue;
    FinalReadsOfServer& reads = servers[contact.server];
    reads.has_responded |= contact.has_responded;
    reads.was_silent |= contact.was_silent;
    const bool is_batch = o.function == "poll" || o.function == "dequeue";
    if (is_batch && !o.result.nil() && o.result != history::Value(history::Value::List{})) continue;
    for (const history::Value& key : model.touches(o)) reads.keys.insert(key);
  }
  return servers;
}

/// Whether the server has clients that are up at the end, and is disconnected from all of them.
bool is_unreachable(const std::string& server, const DeclaredClients& clients, const RunFacts& run) {
  const ProcessId machine = clients.server_machines.at(server);
  bool has_client = false;
  for (const auto& [client, servers] : clients.servers) {
    if (!run.correct.at(index(client)) || !std::ranges::contains(servers, server)) continue;
    if (!run.disconnected.contains({client, machine})) return false;
    has_client = true;
  }
  return has_client;
}

/// A replica that has lost a write passes unless it is asked for that key. Only a server that is silent or unreachable
/// is excused, and RECOVERS reports those. A slow server is not excused, because its response could have been wrong.
std::string why_server_is_unread(const HistoryOfRun& all, const history::Model& model, const DeclaredClients& clients,
                                 const RunFacts& run) {
  std::map<std::string, FinalReadsOfServer> reads = final_reads_by_server(all, model);
  const auto is_excused = [&](const std::string& server) {
    return !reads[server].has_responded && (reads[server].was_silent || is_unreachable(server, clients, run));
  };
  for (std::size_t i = 0; i < all.history.operations.size(); ++i) {
    const history::Operation& o = all.history.operations[i];
    const auto servers = clients.servers.find(all.of_machines.places[i].machine);
    if (servers == clients.servers.end() || all.contacts[i].is_routed || !is_acknowledged_write(o, model)) continue;
    for (const std::string& server : servers->second)
      for (const history::Value& key : model.touches(o))
        if (!reads[server].keys.contains(key) && !is_excused(server))
          return "no client completed a final read" + (key.nil() ? "" : " of the key " + history::brief_text(key)) +
                 " at the server " + server;
  }
  return "";
}

}  // namespace

std::string what_history_lacks(const HistoryOfRun& all, const history::Model& model, const DeclaredClients& clients,
                               const RunFacts& run) {
  const std::vector<history::Operation>& operations = all.history.operations;
  if (operations.empty() && clients.has_workload) return "no client made a request";
  if (operations.empty()) return "no client printed an event; a program must flush its output after each line";
  std::string why = why_vacuous(ObservedHistory{
      all.history, model, run.last_disturbance, clients.has_workload,
      [&](const history::Operation& o) { return all.is_of_workload(static_cast<std::size_t>(&o - operations.data())); },
      std::bind_front(&HistoryOfRun::usual_error, &all)});
  const bool is_vacuous = !why.empty();
  if (!is_vacuous) why = why_server_is_unread(all, model, clients, run);
  if (!why.empty() && clients.has_workload && ended_during_final_reads(all, run))
    why += R"(; the final reads ran out of time, so raise "until", or with "active_keys" raise "think" or "count")";
  else if (!why.empty() && !is_vacuous) why += R"(; if it is slow or blocks reads, raise "until" or lower "timeout")";
  const std::map<ProcessId, std::string>& groups = clients.groups_of_programs;
  std::set<std::string> heard;
  for (const MachineHistory::Place& place : all.of_machines.places)
    if (groups.contains(place.machine)) heard.insert(groups.at(place.machine));
  for (const auto& [process, group] : groups)
    if (why.empty() && !heard.contains(group)) why = "the group " + group + R"( has "history", but printed no event)";
  return why;
}

std::string why_read_was_early(const HistoryOfRun& all, const history::Model& model, const DeclaredClients& clients,
                               const history::HistoryVerdict& verdict) {
  const bool allows_stale_reads = history::judge_workload({}, model) || history::is_transactional(model);
  const bool lacks_write = verdict.kind == "lost" || verdict.kind == "diverged" || verdict.kind == "impossible-sum";
  if (!allows_stale_reads || !lacks_write || !all.is_of_workload(verdict.impossible)) return "";
  const history::Operation& read = all.history.operations[verdict.impossible];
  const auto words = [](Time at) { return json::to_text(at.time_since_epoch()); };
  for (const history::Operation& o : all.history.operations) {
    if (o.outcome != history::Outcome::Returned || !is_write(o, model) || read.precedes(o)) continue;
    if (o.returned.at + clients.time_to_catch_up <= read.invoked.at) continue;
    return "the read at " + words(read.invoked.at) + " lacks a write, but it may only be stale, because a write was " +
           "acknowledged as late as " + words(o.returned.at) + "; let requests and faults end earlier";
  }
  return "";
}

std::string doubt_about_templates(const HistoryOfRun& all, const history::Model& model, std::size_t impossible,
                                  const RunFacts& run) {
  if (may_have_lost_data(run)) return {};
  constexpr std::size_t few_mismatches = 4;  // some servers leave the result of a cas out if it is false
  const auto answer = [&](std::size_t i) { return all.contacts[i].answer_without_value; };
  std::string doubt;
  for (const auto& [function, operations] : operations_with_results(all, model)) {
    if (std::ranges::any_of(operations, [&](std::size_t i) { return answer(i).empty(); })) continue;
    const auto follows_write = [&](std::size_t i) { return follows_write_to_its_server(all, model, i); };
    if (function != "cas" && std::ranges::none_of(operations, follows_write)) continue;
    if (function == "cas" && operations.size() <= few_mismatches) continue;
    const std::size_t shown = std::ranges::contains(operations, impossible) ? impossible : operations.back();
    doubt = "no " + function +
            " in the run found a value, although there was no fault, so either the server loses data " +
            R"(by itself, or the path, key or "result" of the template is wrong; one response was )" + answer(shown);
  }
  return doubt;
}

}  // namespace faultline
