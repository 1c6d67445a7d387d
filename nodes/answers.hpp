// answers.hpp: judges ANSWERS, which asks a program to serve its clients.
#pragma once
#include "check/assumptions.hpp"
#include "check/check.hpp"
#include "check/clients/availability.hpp"
#include "nodes/node_program.hpp"

namespace faultline {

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

/// The adapter that turns the requests to Maelstrom nodes into operation logs.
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
    std::vector<std::string> keys;
    Time asked;
    std::uint64_t record;
    std::optional<Outcome> outcome{};  ///< nothing: the client still waits
    Time ended{};
  };

  std::optional<ClientAttempt> operation_of(const Request&, const RunFacts&) const;
  void judge_greetings(Tally&, const RunFacts&) const;
  void judge_service(Tally&, const RunFacts&) const;
  void judge_responses(Tally&, const RunFacts&) const;

  std::vector<Request> requests_;
  std::map<std::pair<ProcessId, std::uint64_t>, std::size_t> open_;  // by process and number: the place in requests_
  std::optional<Time> first_served_;                                 // of all requests but greetings
  bool has_probes_ = false, has_ended_ = false;
  NodesOfClients nodes_;
};

/// Has any process crashed, also that of the services? A program has no disk, so a crash may take anything with it.
bool has_any_crash(const RunFacts&);

}  // namespace faultline
