#include "machines/runtime/history_lines.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "check/clients/history_line.hpp"
#include "check/history/run_rules.hpp"
#include "machines/runtime/computer_of_group.hpp"
#include "machines/runtime/machine_setup.hpp"
#include "machines/runtime/program_witness.hpp"
#include "nodes/blanks.hpp"
#include "sim/engine/equipment.hpp"
#include "sim/process/context.hpp"
#include "sim/scenario/machines.hpp"

namespace faultline {
namespace {

/// The runs of small letters in the text.
std::vector<std::string> words_in_history_line(std::string_view text) {
  std::vector<std::string> words(1);
  for (const char c : text)
    if (c >= 'a' && c <= 'z') words.back() += c;
    else if (!words.back().empty()) words.emplace_back();
  return words;
}

/// Is the name there in quotes, or as a keyword of EDN, and does a value follow?
bool has_member_in_any_syntax(const std::string& line, const std::string& name) {
  return std::ranges::any_of(std::array{'"' + name + "\":", '"' + name + "\" :", '\'' + name + "':", ':' + name + ' '},
                             [&](const std::string& spelling) { return line.find(spelling) != line.npos; });
}

}  // namespace

void declare_history(Context& ctx, std::vector<std::string> servers, std::vector<ProcessId> server_machines) {
  const Scenario& scenario = ctx.step().equipment->scenario();
  const MachineGroup& own = group_of_process(scenario, ctx.self());
  if (history::model_of_group(own).empty()) return;
  const HistoryRules rules = history::rules_of_run(scenario);
  const RunPhases phases = ctx.step().equipment->phases();
  ctx.report(HistoryReport::Declared{placed_machines(scenario).at(index(ctx.self())).name, rules.model, rules.level,
                                     rules.initial, rules.recovers_within.value_or(Duration{}),
                                     own.workload.has_value(), phases.stalls_end, phases.until, own.name,
                                     phases.final_phase, std::move(servers), std::move(server_machines)});
}

/// It does not parse the line, so that an event with a wrong syntax, or behind the prefix of a logger, is an error. A
/// shell with -x shows its commands behind a plus.
bool is_history_line(std::string_view line) {
  line = nodes::without_blanks_around(line);
  if (!line.starts_with('{') && (!line.ends_with('}') || line.starts_with('+') || line.find('{') == line.npos))
    return false;
  std::string lower(line);
  std::ranges::transform(lower, lower.begin(), [](char c) { return c >= 'A' && c <= 'Z' ? char(c - 'A' + 'a') : c; });
  const auto has = [&](const char* name) { return has_member_in_any_syntax(lower, name); };
  if (has("f") && (has("type") || has("process"))) return true;
  const std::vector<std::string> words = words_in_history_line(lower);
  for (std::size_t i = 0; i + 1 < words.size(); ++i) {
    if (words[i] != "type") continue;
    const std::string& type = words[i + 1];
    if (type == "invoke" || type == "ok" || type == "fail" || (type == "info" && (has("process") || has("value"))))
      return true;
  }
  return false;
}

void report_history_line(Context& ctx, std::string_view line, std::int32_t command, OperationContact contact) {
  line = nodes::without_blanks_around(line);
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
