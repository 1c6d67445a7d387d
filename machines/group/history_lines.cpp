#include "machines/group/history_lines.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "check/history/read/history_line.hpp"
#include "check/history/run_rules.hpp"
#include "machines/computer/machine_setup.hpp"
#include "machines/group/computer_of_group.hpp"
#include "machines/group/program_witness.hpp"
#include "sim/core/blanks.hpp"
#include "sim/engine/equipment.hpp"
#include "sim/process/context.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

void declare_history(Context& ctx, std::vector<std::string> servers, std::vector<ProcessId> server_machines) {
  const Scenario& scenario = ctx.step().equipment->scenario();
  const MachineGroup& own = group_of_process(scenario, ctx.self());
  if (history::model_of_group(own).empty()) return;
  const HistoryRules rules = history::rules_of_run(scenario);
  const RunPhases phases = ctx.step().equipment->phases();
  ctx.report(HistoryReport::Declared{
      placed_machines(scenario).at(index(ctx.self())).name, rules.model, rules.level, rules.initial,
      rules.recovers_within.value_or(Duration{}), own.workload.has_value(), phases.stalls_end, phases.until, own.name,
      phases.final_phase, std::move(servers), std::move(server_machines), scenario.must_recover});
}

void report_history_line(Context& ctx, std::string_view line, std::int32_t command, OperationContact contact) {
  line = without_blanks_around(line);
  std::string note(line);
  if (command != 0 && note.ends_with('}'))
    note.insert(note.size() - 1, fmt::format(R"(, "{}": {})", command_field_of_note, command));
  ctx.note(note);
  HistoryReport::Line event{command, std::string(line), std::move(contact)};
  const EquipmentOfRun* const run = ctx.step().equipment;
  const ComputerOfGroup* const computer = run ? ComputerOfGroup::find(*run, ctx.self()) : nullptr;
  if (computer && computer->finish.witness) computer->finish.witness->add(event, run->now());
  ctx.report(std::move(event));
}

std::int32_t command_of_history_note(std::string_view note) { return parse_history_line(note).command; }

}  // namespace faultline
