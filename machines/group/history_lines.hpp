// history_lines.hpp: the events of the history of a run. Clients print them, or a workload makes them, as lines of
// JSON:
// {"process": 0, "type": "invoke", "f": "write", "key": "k0", "value": 3}
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "check/machines/history_notes.hpp"
#include "sim/core/types.hpp"

namespace faultline {

class Context;

/// What a workload knows about an operation, beside its event. It is empty for a program.
struct OperationContact {
  std::string server{};  ///< the one of "to" that was asked, such as "db0:2379"
  // The others are set when the operation ends.
  bool is_server_alive = false;  ///< it has served or refused. A Sentinel serves by naming a master.
  /// A written request has found no connection, or its old connection was reset. A read would have failed too.
  bool has_missed_server = false;
  std::string answer_without_value{};  ///< as in WireAnswer
  bool was_cut = false;                ///< the client gave up before its "timeout", because the run was near its end
  bool is_routed = false;              ///< an adapter's library chose the server, so it need not be `server`
  bool has_responded = false;          ///< the server is alive, or has returned some other error
  bool was_silent = false;             ///< not set for an error that an adapter reports
};

/// What a client tells the checker of the history. The algorithm of the client must list all three among its Reports.
struct HistoryReport {
  /// The machine is on. Its operations from before are unknown.
  struct Declared {
    std::string machine;
    std::string model, level, initial;  ///< as in HistoryRules; `model` is never empty
    Duration recovers_within;           ///< 0: the scenario has no limit
    bool is_workload;
    Time stalls_end;  ///< of all groups; 0 if none has stalls
    Time until;
    std::string group{};
    Time finale{};
    std::vector<std::string> servers{};        ///< of a workload, as in OperationContact
    std::vector<ProcessId> server_machines{};  ///< parallel to `servers`
    bool must_recover = false;                 ///< as in the scenario
  };
  struct Line {
    std::int32_t command;
    std::string text;
    OperationContact contact{};
  };
  /// The open operations of the command are unknown.
  struct CommandEnded {
    std::int32_t command;
  };
};

/// Must be called at each start of a client, before its first line. Does nothing if its group has neither a history nor
/// a workload.
void declare_history(Context&, std::vector<std::string> servers = {}, std::vector<ProcessId> server_machines = {});

/// Notes the line in the trace, and gives it to the checker. `command` is the number of Machine::start(), because each
/// command has its own "process" numbers. Unless it is 0, the note has it as a last member "command#".
void report_history_line(Context&, std::string_view line, std::int32_t command = 0, OperationContact = {});
/// The `command` of the line that became this note.
std::int32_t command_of_history_note(std::string_view note);

}  // namespace faultline
