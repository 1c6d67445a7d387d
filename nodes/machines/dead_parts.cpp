// A healthy system refuses requests too, such as the writes that reach a replica. So the last failures of a kind count
// only if they are too many for the rate at which it failed while it still worked.
#include "nodes/machines/dead_parts.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include "check/history/history_verdict.hpp"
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
  for (const history::Value& key : model.touches(o))
    if (!key.nil()) keys.insert(key);
  return keys;
}

class DeadOperationFinder {
 public:
  DeadOperationFinder(const HistoryOfRun& all, const history::Model& model, const RecoveryRules& rules, Time since)
      : all_(all),
        operations_(all.history.operations),
        model_(model),
        rules_(rules),
        since_(since) {
    for (std::size_t i = 0; i < operations_.size(); ++i)
      if (operations_[i].is_final && has_returned(i)) has_final_answer_ = true;
  }

  std::vector<DeadOperations> find() {
    for (const bool writes : {true, false}) {
      const std::string noun = writes ? "write" : "read";
      Family whole, by_function, by_key;
      std::optional<std::size_t> previous;
      for (std::size_t i = 0; i < operations_.size(); ++i) {
        const history::Operation& o = operations_[i];
        if (is_write(o, model_) != writes || says_nothing(i)) continue;
        if (previous && has_returned(i)) before_success_.insert(*previous);
        previous = i;
        whole[noun].push_back(i);
        by_function["operation " + json::encode(o.function)].push_back(i);
        for (const history::Value& key : keys_in_question(o, model_))
          by_key[noun + " of the key " + history::brief_text(key)].push_back(i);
      }
      for (const Family* family : {&whole, &by_key, &by_function}) look_at(*family);
    }
    return std::move(dead_);
  }

 private:
  using Operations = std::vector<std::size_t>;
  /// Operations by their noun. Their rates of failure are taken to be alike.
  using Family = std::map<std::string, Operations>;

  bool has_returned(std::size_t i) const { return operations_[i].outcome == history::Outcome::Returned; }
  Time begin(std::size_t i) const { return operations_[i].invoked.at; }
  Time end(std::size_t i) const { return all_.of_machines.places[i].ended_at; }
  ProcessId client(std::size_t i) const { return all_.of_machines.places[i].machine; }

  /// A workload repeats a final read at a server that fails it, also when it has read the other servers. So these
  /// failures say nothing about reads in general. find_dead_server() and HISTORY judge them.
  bool says_nothing(std::size_t i) const {
    if (!all_.of_machines.places[i].ended || all_.contacts[i].was_cut || may_be_mismatch(all_, model_, i)) return true;
    return has_final_answer_ && all_.is_of_workload(i) && operations_[i].is_final && !has_returned(i);
  }
  /// A fault explains a failure before the recovery, unless the system has served the next write or read.
  bool is_explained(std::size_t i) const { return end(i) < since_ && !before_success_.contains(i); }

  void look_at(const Family& family) {
    constexpr double unlikely = 1e-3;
    std::vector<DeadOperations> suspects;
    double failures = 1, attempts = 2;  // before the last success. Without any, the rate is one half.
    for (const auto& [noun, members] : family) {
      Time last_success = Time::min();
      for (const std::size_t i : members)
        if (has_returned(i)) last_success = std::max(last_success, end(i));
      suspects.push_back({.noun = noun});
      for (const std::size_t i : members) {
        if (has_returned(i) || begin(i) < last_success) {
          failures += has_returned(i) ? 0 : 1;
          ++attempts;
        } else if (!is_explained(i)) {
          suspects.back().attempts.push_back(i);
        }
      }
    }
    const std::size_t round_of_servers = std::max<std::size_t>(rules_.servers.size(), 1) + 1;  // they are tried in turn
    for (DeadOperations& suspect : suspects) {
      const std::size_t count = suspect.attempts.size();
      const double chance = std::pow(failures / attempts, count) * static_cast<double>(family.size());
      if (count <= round_of_servers || chance >= unlikely) continue;
      suspect.doubt = doubt_about(suspect.attempts, family.at(suspect.noun));
      dead_.push_back(std::move(suspect));
    }
  }

  /// The longest time from a failure to the next success.
  Duration longest_ended_outage(const Operations& members) const {
    Duration longest{};
    Time from = Time::max();
    for (const std::size_t i : members) {
      if (!has_returned(i)) from = std::min(from, begin(i));
      else if (from != Time::max()) longest = std::max(longest, end(i) - std::exchange(from, Time::max()));
    }
    return longest;
  }

  /// `failures` are the last ones of the `members`.
  std::string doubt_about(const Operations& failures, const Operations& members) const {
    constexpr std::size_t least_failures = 10;
    std::set<ProcessId> once_served;
    for (const std::size_t i : members)
      if (has_returned(i)) once_served.insert(client(i));
    Operations proofs;  // the request of another client may never have been right
    std::set<std::string> asked;
    for (const std::size_t i : failures) {
      if (!all_.is_of_workload(i))
        return R"(see the log of the program; an answer that is no error, such as "empty", must be printed as "ok")";
      if (all_.contacts[i].is_server_alive) return "a healthy server may refuse too, so see its log for the cause";
      if (!once_served.contains(client(i))) continue;
      proofs.push_back(i);
      asked.insert(all_.contacts[i].server);
    }
    if (proofs.size() < std::min(failures.size(), least_failures))
      return "some of these clients have never succeeded, so check their request";
    const bool is_long = end(proofs.back()) - begin(proofs.front()) > 2 * longest_ended_outage(members);
    return is_long && proofs.size() >= least_failures && asked == rules_.servers ? "" : advice_to_run_longer;
  }

  const HistoryOfRun& all_;
  const std::vector<history::Operation>& operations_;
  const history::Model& model_;
  const RecoveryRules& rules_;
  const Time since_;
  std::set<std::size_t> before_success_;  // the next write after this write has succeeded, or the same for reads
  bool has_final_answer_ = false;
  std::vector<DeadOperations> dead_;
};

}  // namespace

std::vector<DeadOperations> find_dead_operations(const HistoryOfRun& all, const history::Model& model,
                                                 const RecoveryRules& rules, Time since) {
  return DeadOperationFinder(all, model, rules, since).find();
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
    return "the machine of the server " + server +
           " is up, but the server has neither served nor refused a final read" + all.usual_error(is_its_read) +
           (had_time.contains(server) ? "" : R"(; the finale was too short for that, so try a later "until")");
  }
  return "";
}

std::string find_hanging_operation(const HistoryOfRun& all, const RecoveryRules& rules) {
  for (std::size_t i = 0; i < all.history.operations.size(); ++i) {
    const history::Operation& o = all.history.operations[i];
    const MachineHistory::Place& place = all.of_machines.places[i];
    const bool is_open = all.is_of_workload(i) ? all.contacts[i].was_cut : !place.ended;
    const Time end = std::min(place.ended_at, rules.end);
    if (!is_open || end < rules.finale) continue;
    if (end - o.invoked.at < rules.end.time_since_epoch() / 5) continue;
    return "the " + o.function + " of " + all.of_machines.clients[o.client] + " at " +
           json::to_text(o.invoked.at.time_since_epoch()) + " still had no answer at " +
           json::to_text(end.time_since_epoch()) + "; if it may wait so long, give the client a shorter time-out";
  }
  return "";
}

std::string find_unanswered_writes(const HistoryOfRun& all, const history::Model& model, const RecoveryRules& rules) {
  const std::vector<history::Operation>& operations = all.history.operations;
  Time since = rules.calm, from = Time::max(), to{};
  Duration slowest{};
  for (const history::Operation& o : operations) {
    if (o.outcome != history::Outcome::Returned || !is_write(o, model) || was_refused(o, model)) continue;
    since = std::max(since, o.returned.at);
    if (o.invoked.at >= rules.calm) slowest = std::max(slowest, o.returned.at - o.invoked.at);
  }
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const history::Operation& o = operations[i];
    if (o.outcome != history::Outcome::Unknown || !is_write(o, model) || o.invoked.at < since) continue;
    if (all.contacts[i].has_missed_server) continue;
    from = std::min(from, o.invoked.at);
    to = std::max(to, std::min(all.of_machines.places[i].ended_at, rules.end));
  }
  const Duration fifth = rules.end.time_since_epoch() / 5;
  const Duration too_long = rules.limit > Duration{} ? std::min(fifth, std::max(rules.limit, 2 * slowest)) : fifth;
  if (to <= from || to - from < too_long) return "";
  return "no write succeeded from " + json::to_text(from.time_since_epoch()) + " on, although clients waited until " +
         json::to_text(to.time_since_epoch());
}

std::string find_silent_program(const HistoryOfRun& all, const RecoveryRules& rules) {
  const std::vector<history::Operation>& operations = all.history.operations;
  Time last_event{};
  std::string program;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const MachineHistory::Place& place = all.of_machines.places[i];
    last_event = std::max(last_event, place.ended ? place.ended_at : operations[i].invoked.at);
    if (!all.is_of_workload(i) && all.command_ends[i] >= rules.finale)
      program = all.of_machines.clients[operations[i].client];
  }
  if (program.empty() || last_event.time_since_epoch() >= rules.end.time_since_epoch() / 2) return "";
  return "no client printed an event after " + json::to_text(last_event.time_since_epoch()) +
         ", although the command of " + program + " went on running";
}

bool may_be_mismatch(const HistoryOfRun& all, const history::Model& model, std::size_t operation) {
  const history::Operation& o = all.history.operations[operation];
  return was_refused(o, model) || (!all.is_of_workload(operation) && o.outcome == history::Outcome::Failed &&
                                   model.find(o.function)->returns == history::Returns::Success);
}

}  // namespace faultline
