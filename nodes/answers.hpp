// answers.hpp: judges ANSWERS, which asks a program to serve its clients.
#pragma once
#include "check/check.hpp"
#include "nodes/node_program.hpp"

namespace faultline {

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
  void judge_greetings(Tally&, const RunFacts&) const;
  void judge_type(Tally&, const RunFacts&, const std::string& type, Purpose) const;
  void judge_process(Tally&, const RunFacts&, ProcessId) const;

  std::vector<Request> requests_;
  std::map<std::pair<ProcessId, std::uint64_t>, std::size_t> open_;  // by process and number: the place in requests_
  std::optional<Time> first_served_;                                 // of all requests but greetings
  bool has_probes_ = false, has_ended_ = false;
};

/// Has any process crashed, also that of the services? A program has no disk, so a crash may take anything with it.
bool has_any_crash(const RunFacts&);

}  // namespace faultline
