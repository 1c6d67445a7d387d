// timeline.hpp: what happened in a run, as typed entries.
//
// Every explanation takes the same three steps. A RunLog records the run, build_timeline() words its events, and a
// renderer selects entries by topic and formats them: text.hpp for the terminal, JUnit and a saved failure's `about`,
// and html.hpp for the report. A renderer never inspects an entry's text.
//
// Faults, crashes, leader changes and violations are the same for every system. Explainer::add_entries supplies the
// rest: messages and requests for protocols (steps.hpp), or logs, disks and operations for machines. A stored run that
// cannot be executed has an empty RunResult, so its timeline contains only what the records show.
#pragma once
#include "explain/timeline/fault_spans.hpp"
#include "run/single/run_scenario.hpp"
#include "sim/fault/fault.hpp"

namespace faultline::explain {

enum class Topic : std::uint8_t {
  Fault,      ///< a fault begins, or a process crashes by itself
  Recovery,   ///< a fault ends, or a process restarts
  Change,     ///< a disk loses data, or an upgrade starts
  Stall,      ///< a thread stalls
  Leader,     ///< a process begins to lead
  Step,       ///< a request, indication, message or timer
  Log,        ///< a line that a program wrote
  Operation,  ///< a client operation ends
  Anomaly,    ///< the operation that the consistency model cannot explain
  Failure,    ///< a handler fails
  Violation,
  Assumption,  ///< a behaviour of the platform that the run depends on
  Preemption,  ///< a thread stalls between syscalls
  Call,        ///< a machine calls a service
  Evidence,    ///< a step that loses a value of the failure, or that shows how a program reacted to a fault
};

struct Entry {
  Topic topic{};
  std::size_t event = 0;  ///< in the RunLog
  Time at{};
  ProcessId process = nobody;
  std::string text{};                ///< a clause without capital or full stop
  std::string context{};             ///< continues `text` with what other events show, such as ", for 2 s"
  Time since{};                      ///< when an Operation or Anomaly was invoked
  const Finding* finding = nullptr;  ///< of a Violation
  int weight = 0;                    ///< among the entries of one topic, heavier and then later ones are kept
  std::string kind{};                ///< equal for steps that differ only in their values; may be empty
  const std::vector<StackFrame>* stack = nullptr;  ///< in the RunLog
};
using Timeline = std::vector<Entry>;

/// The violation that a timeline leads to.
struct Focus {
  std::string check;
  std::size_t event = 0;
  bool is_liveness = false;  ///< `event` is then the unfulfilled request, so later events matter too
};

/// A finished run. The log must contain an event.
struct Run {
  const Scenario& scenario;
  const RunResult& result;
  const RunLog& log;
  std::optional<Focus> focus{};  ///< a run has too many steps and log lines, so only those near a focus become entries
  std::map<std::uint64_t, ShownFault> faults = show_faults(result.plan, scenario.processes.count, log);

  Entry entry(Topic, std::size_t event, std::string text) const;
  /// Such as "process 3" or "db0".
  std::string name(ProcessId) const;
  /// While a leader is cut off there can be two. This returns the newer one.
  std::optional<ProcessId> leader_at(Time) const;
};

/// Returns the entries in chronological order. They point into Run::result and Run::log.
Timeline build_timeline(const Run&);

/// The last event that can have contributed to the violation.
std::size_t last_relevant_event(const Focus&, const Timeline&);

/// "processes 1, 2 and 4", "processes 0 to 4", or "db0, db1, db2, db3, db4 and 12 more"
std::string list_processes(const Processes&, const MachineNames&, const std::vector<ProcessId>&);

}  // namespace faultline::explain
