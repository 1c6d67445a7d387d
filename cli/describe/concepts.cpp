#include "cli/describe/concepts.hpp"

#include "cli/describe/name_search.hpp"

namespace faultline::cli {

const std::vector<Concept>& concepts() {
  static const std::vector<Concept> all{
      {{"FLP impossibility", "FLP", "FLP theorem"},
       "No deterministic consensus algorithm that tolerates a crash always terminates in an asynchronous system. The "
       "command fixes Ben-Or's coin, and finds a fair schedule in which no process ever decides.",
       "faultline explore scenarios/split-vote.json --prevent PTERM --no-luck",
       "docs/guide/exploring.md"},
      {{"CAP theorem", "CAP"},
       "During a network partition, a store must either reject requests or respond without the other side's writes. "
       "The scenario shows which clients of a quorum store get responses.",
       "faultline run scenarios/questions/two-sides.json",
       "docs/studies/availability.md"},
      {{"split brain"},
       "Two parts of a system each act on a leader of their own. In the scenario, each side of a partition trusts a "
       "different leader until the network heals.",
       "faultline run scenarios/two-leaders.json",
       "docs/studies/availability.md"},
      {{"clock skew", "clock drift", "clock jump"},
       "The clocks of processes differ by an offset (skew) or in their rate (drift). The scenario key \"clocks\" sets "
       "both from the start, and the fault \"clock\" changes them during a run.",
       "faultline run scenarios/bad-clocks.json",
       "docs/reference/faults.md"},
      {{"circuit breaker"},
       "A client stops sending after several consecutive timeouts, so that an overloaded service can recover. The "
       "parameter RemoteClient.breaker sets their number.",
       "faultline describe RemoteClient.breaker",
       "docs/guide/clients.md"},
      {{"retry storm", "metastable failure"},
       "Retries keep a service overloaded after the fault that caused them has ended. Backoff, a retry budget or a "
       "circuit breaker lets it recover.",
       "faultline run scenarios/questions/retry-storm.json",
       "docs/guide/clients.md"},
      {{"deadlock"},
       "Processes wait for each other forever. For an MPI program, or a machine with \"must_finish\", the property "
       "FINISHES names the call in which each one waits. For actors, a liveness property reports it.",
       "faultline describe MpiRank",
       "docs/guide/mpi_programs.md"},
      {{"power loss"},
       "The fault \"crash\" stops a process and discards its volatile state. On a machine that runs Linux binaries, it "
       "may also lose or tear unsynced writes, whereas \"kill\" keeps the page cache.",
       "faultline run scenarios/decision-after-a-power-cut.json",
       "docs/reference/linux.md"},
      {{"equivocation"},
       "A Byzantine node sends conflicting messages to different processes. The scenario runs two copies of one "
       "process, each of which reaches only some of the others.",
       "faultline run scenarios/two-stories.json",
       "docs/guide/byzantine.md"},
      {{"TLA+", "TLC", "model checking"},
       "Faultline checks the protocol's own code in every run within a fault budget, so it needs no separate "
       "specification. A plain model, with states and actions as in TLA+, is a C++ struct.",
       "faultline explore scenarios/split-vote.json --prevent PTERM --no-luck",
       "docs/guide/exploring.md"},
      {{"distribution"},
       "A latency, think time or interval is a constant such as \"5ms\", a uniform range such as [\"1ms\", \"5ms\"], "
       "or an object that names another distribution.",
       "faultline describe network.latency",
       "docs/reference/scenario.md"},
      {{"assertion", "invariant"},
       "A protocol states an internal invariant with ctx.always, and a coverage goal for the fuzzer with "
       "ctx.sometimes. The summary of a campaign lists the assertions that no run reached.",
       "faultline fuzz Raft --runs 20",
       "docs/guide/fuzzing.md"}};
  return all;
}

const Concept* find_concept(std::string_view name) {
  for (const Concept& known : concepts())
    for (const std::string_view alias : known.names)
      if (is_same_name(alias, name)) return &known;
  return nullptr;
}

}  // namespace faultline::cli
