// answers.hpp: judges ANSWERS, which asks a program to serve its clients.
#pragma once
#include "check/assumptions.hpp"
#include "check/check.hpp"
#include "nodes/node_program.hpp"

namespace faultline {

/// May a client that waits so long give up before a program that works can answer over this network?
inline bool is_too_short_a_wait(const RunFacts& run, Duration wait) {
  return wait / 10 < run.worst_delay_since_disturbance;
}

/// Which node each client uses.
class NodesOfClients {
 public:
  void see(const Observation& o) {
    if (const auto* uses = o.as<NodeReport::UsesNode>()) nodes_[o.process] = uses->node;
  }
  /// The process itself, unless it is a remote client.
  ProcessId of(ProcessId client) const { return nodes_.contains(client) ? nodes_.at(client) : client; }
  bool are_both_correct(const RunFacts& run, ProcessId client) const {
    return is_correct(run, client) && is_correct(run, of(client));
  }

 private:
  std::map<ProcessId, ProcessId> nodes_;
};

/// A program need not repeat lost messages, and may refuse a request. So single failures violate nothing.
class ProgramAnswers {
 public:
  void see(const Observation&);
  void judge(Tally&, const RunFacts&) const;

 private:
  using Purpose = NodeReport::Asked::Purpose;
  using Outcome = NodeReport::Answered::Outcome;
  struct Request {
    ProcessId process;
    std::string type;
    Purpose purpose;
    Time asked;
    std::uint64_t record;
    std::optional<Outcome> outcome{};  ///< nothing: the client still waits
    Time ended{};
  };
  using Requests = std::vector<const Request*>;

  static bool is_ignored(const Request&, const RunFacts&);
  /// Have enough of these requests failed for another reason than a time-out that is too short for the network?
  static bool are_proof(const Requests&, const RunFacts&);
  void judge_greetings(Tally&, const RunFacts&) const;
  void judge_type(Tally&, const RunFacts&, const std::string& type, Purpose) const;
  void judge_process(Tally&, const RunFacts&, ProcessId) const;
  void judge_nothing_served(Tally&, const RunFacts&) const;

  std::vector<Request> requests_;
  std::map<std::pair<ProcessId, std::uint64_t>, std::size_t> open_;  // by process and number: the place in requests_
  std::optional<Time> first_served_;                                 // of all requests but greetings
  bool has_probes_ = false, has_ended_ = false;
  NodesOfClients nodes_;
};

/// Has any process crashed, also that of the services? A program has no disk, so a crash may take anything with it.
bool has_any_crash(const RunFacts&);

}  // namespace faultline
