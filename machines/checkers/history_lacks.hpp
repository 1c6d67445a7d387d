// history_lacks.hpp: what the history of a run of machines fails to show.
#pragma once
#include "check/history/verdict/history_verdict.hpp"
#include "machines/group/history_events.hpp"
#include "sim/engine/facts.hpp"

namespace faultline {

struct DeclaredClients {
  bool has_workload = false;
  std::map<ProcessId, std::string> groups_of_programs{};  ///< of the machines that print their histories
  Duration time_to_catch_up{};  ///< the least that workloads mean to leave between a write and a final read
  std::map<ProcessId, std::vector<std::string>> servers{};  ///< of each client, as in OperationContact
  std::map<std::string, ProcessId> server_machines{};
};

/// Why a history without a violation says too little. Empty if it does not.
std::string what_history_lacks(const HistoryOfRun&, const history::Model&, const DeclaredClients&, const RunFacts&);

/// Where reads may be stale, one that lacks a write is no proof if the write has had no time to spread. Returns a
/// sentence if the violation rests on such a read of a workload, and else the empty text.
std::string why_read_was_early(const HistoryOfRun&, const history::Model&, const DeclaredClients&,
                               const history::HistoryVerdict&);

/// A template that never finds a value looks like a server that stores nothing. Returns a sentence that says so and
/// shows an answer, if possible that to the operation `impossible`. Empty if values were found, or if a fault, an
/// upgrade or a stale replica can explain the answers.
std::string doubt_about_templates(const HistoryOfRun&, const history::Model&, std::size_t impossible, const RunFacts&);

}  // namespace faultline
