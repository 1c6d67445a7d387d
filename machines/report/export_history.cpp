#include "machines/report/export_history.hpp"

#include <ostream>

#include "check/history/read/formats.hpp"
#include "check/history/run_rules.hpp"
#include "check/history/workloads/workloads.hpp"
#include "machines/group/history_events.hpp"
#include "machines/group/history_lines.hpp"
#include "run/files/checksum.hpp"
#include "run/trace/machine_words.hpp"
#include "run/trace/text.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

std::optional<std::string> export_history(const Trace& trace, std::ostream& out) {
  const Scenario scenario = read_partly(trace.header.scenario, "the trace").scenario;
  const auto model = history::file_model(history::rules_of_run(scenario).model);
  if (!model || MachineNames::in_text(trace.header.scenario).empty())
    return R"(the run has no machines with a "workload" or a "history"; for other runs, use `faultline run --history`)";
  std::map<ProcessId, std::string> clients;
  HistoryEvents events;
  for (const PlacedMachine& machine : placed_machines(scenario)) {
    if (history::model_of_group(*machine.group).empty()) continue;
    clients[machine.process] = machine.name;
    events.boot(machine.process, machine.name);
  }
  for (std::size_t i = 0; i < trace.records.size(); ++i) {
    const Record& r = trace.records[i];
    if (!clients.contains(r.process)) continue;
    if (r.kind == Kind::Restart) events.boot(r.process, clients.at(r.process));
    if (r.kind == Kind::Note && is_history_line(r.body))
      events.add(r.process, {command_of_history_note(r.body), std::string(r.body)}, r.at, i);
  }
  const auto read = events.read(*model, "");
  if (const auto* wrong = std::get_if<UnreadableEvent>(&read))
    return "the event of " + wrong->machine + " at " + time_text(wrong->at) + " cannot be read, because " + wrong->why;
  out << with_checksum(write_history(std::get<HistoryOfRun>(read).history, history::Format::Jsonl), Writes::History);
  return std::nullopt;
}

}  // namespace faultline
