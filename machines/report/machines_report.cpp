#include "machines/report/machines_report.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <ostream>
#include <set>

#include "machines/computer/ports.hpp"
#include "machines/host/host_facts.hpp"
#include "machines/host/other_inputs.hpp"
#include "run/console/measured_text.hpp"
#include "run/console/problems.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/machines/project_paths.hpp"

namespace faultline {
namespace {

using nlohmann::ordered_json;
using CommandState = CommandSummary::State;

ConsoleTable::Cell state_of_command(const CommandSummary& command, const MachineSummary& machine) {
  std::string text = "has not started";
  Style style = Style::Doubt;
  if (command.state == CommandState::Runs) {
    text = machine.is_paused ? "is paused" : "running";
    if (command.starts > 1 && !machine.is_paused) text += " since " + rounded(command.since);
    style = machine.is_client || command.is_setup ? Style::Doubt : Style::Plain;
  } else if (command.state == CommandState::Crashed || command.state == CommandState::Killed) {
    text = (command.state == CommandState::Killed ? "was killed at " : "went down with its machine at ") +
           rounded(command.since);
    style = Style::Plain;
  } else if (command.state == CommandState::Stopped) {
    text = "was stopped at " + rounded(command.since);
    style = Style::Plain;
  } else if (command.state == CommandState::Ended) {
    text = words_for_status(command.status) + " at " + rounded(command.since);
    style = Style::Plain;
  }
  const bool has_just_failed = command.state == CommandState::Ended && command.status != 0;
  if (command.starts > 1) text += "; " + counted(command.starts, "start");
  if (command.failures > (has_just_failed ? 1u : 0u)) text += "; " + counted(command.failures, "failure");
  if (command.failure) style = command.failure->is_fatal ? Style::Bad : Style::Doubt;
  return {text, style};
}

/// A set-up that has succeeded says nothing, and neither does one that waits for an earlier command.
bool is_worth_a_row(const CommandSummary& command) {
  if (!command.is_setup || command.failure) return true;
  return command.state != CommandState::NotStarted && command.state != CommandState::Ended;
}

std::string role_in_brackets(const CommandSummary& command) {
  if (command.upgrade > 0) return " (upgrade " + std::to_string(command.upgrade) + ")";
  if (command.is_final) return " (finally)";
  return command.is_setup ? " (setup)" : "";
}

bool has_failed_command(const MachineSummary& machine) {
  return std::ranges::any_of(machine.commands, [](const CommandSummary& c) { return c.failure.has_value(); });
}

void print_table_of_machines(const std::vector<MachineSummary>& machines, const Console& console) {
  constexpr std::size_t most = 20;
  ConsoleTable table;
  std::size_t shown = 0;
  for (const MachineSummary& machine : machines) {
    if (shown >= most && (!has_failed_command(machine) || shown >= 2 * most)) continue;
    ++shown;
    std::string name = machine.name, address = machine.address;
    for (const CommandSummary& command : machine.commands)
      if (is_worth_a_row(command))
        table.row({{std::exchange(name, "")},
                   {std::exchange(address, ""), Style::Dim},
                   {printable(command.program) + role_in_brackets(command)},
                   state_of_command(command, machine)});
    const char* const without_command = machine.is_client ? "runs its workload" : "has no command";
    if (!name.empty()) table.row({{name}, {address, Style::Dim}, {""}, {without_command}});
  }
  table.print(console);
  if (shown < machines.size())
    console.out << "  and " << grouped(machines.size() - shown) << " more (--json lists all)\n";
}

void print_line_of_log(const MachineLogLine& line, const Console& console) {
  std::string time = rounded(line.at);
  time.insert(0, 9 - std::min<std::size_t>(9, time.size()), ' ');
  console.out << "  " << console.paint(Style::Dim, time) << "  " << line.text << '\n';
}

/// Failures after which a command has recovered are left out, unless the verdict is not ok.
void print_last_lines(const RunResult& result, const Console& console) {
  constexpr std::size_t most = 3;
  struct Failed {
    const MachineSummary* machine;
    const CommandSummary* command;
  };
  std::vector<Failed> all;
  for (const MachineSummary& machine : result.machines)
    for (const CommandSummary& command : machine.commands)
      if (command.failure && (command.failure->is_fatal || result.verdict != Verdict::Ok))
        all.push_back({&machine, &command});
  std::ranges::stable_sort(
      all, {}, [](const Failed& f) { return std::pair(!f.command->failure->is_fatal, f.command->failure->at); });
  all.resize(std::min(all.size(), most));
  for (const auto& [machine, command] : all) {
    console.heading("Log of " + machine->name + " before " + printable(command->program) + " failed");
    for (const MachineLogLine& line : command->failure->last_lines) print_line_of_log(line, console);
  }
}

/// Shows only the first such machine, because the others of its group mostly have the same lines.
void print_log_without_ready(const RunResult& result, const Console& console) {
  const auto machine = std::ranges::find_if(result.machines, [](const MachineSummary& m) {
    const auto has_started = [](const CommandSummary& command) { return !command.is_setup && command.starts > 0; };
    return !m.missing_ready.empty() && !has_failed_command(m) && std::ranges::any_of(m.commands, has_started);
  });
  if (machine == result.machines.end() || result.verdict != Verdict::Inconclusive) return;
  console.heading("End of the log of " + machine->name + ", which never logged \"" + printable(machine->missing_ready) +
                  "\"");
  for (const MachineLogLine& line : machine->last_lines) print_line_of_log(line, console);
  if (machine->last_lines.empty()) console.out << "  it is empty; a program must flush its output after each line\n";
  if (!machine->almost_ready) return;
  console.out << "  This line is close, but it must match in case and come from a main command:\n";
  print_line_of_log(*machine->almost_ready, console);
}

/// Is the argument a relative path of a file that lies beside the scenario, and that the machine was not given?
bool lies_only_beside_scenario(const std::string& argument, const MachineGroup& group) {
  const std::string on_machine = (std::filesystem::path(folder_of_machines) / argument).lexically_normal().string();
  const auto is_given = [&](const auto& file) { return (on_machine + "/").starts_with(file.first + "/"); };
  std::error_code none;
  return !argument.starts_with('/') && std::ranges::none_of(group.files, is_given) &&
         std::filesystem::is_regular_file(path_from_here(argument, group), none);
}

void add_status_json(std::int32_t status, ordered_json& to) {
  if (WIFEXITED(status)) to["exit_code"] = WEXITSTATUS(status);
  else to["signal"] = WTERMSIG(status);
}

ordered_json json_of_command(const CommandSummary& command) {
  static constexpr const char* states[] = {"not started", "runs", "ended", "crashed", "killed", "stopped"};
  ordered_json json{{"program", command.program},
                    {"setup", command.is_setup},
                    {"state", states[static_cast<std::size_t>(command.state)]},
                    {"since_ns", command.since.time_since_epoch().count()},
                    {"starts", command.starts},
                    {"failures", command.failures}};
  if (command.is_final) json["finally"] = true;
  if (command.upgrade > 0) json["upgrade"] = command.upgrade;
  if (command.state == CommandState::Ended) add_status_json(command.status, json);
  if (!command.failure) return json;
  ordered_json failure{{"at_ns", command.failure->at.time_since_epoch().count()}};
  add_status_json(command.failure->status, failure);
  failure["last_lines"] = ordered_json::array();
  for (const MachineLogLine& line : command.failure->last_lines)
    failure["last_lines"].push_back({{"at_ns", line.at.time_since_epoch().count()}, {"text", line.text}});
  json["failure"] = std::move(failure);
  return json;
}

/// When the last server ended by itself. Nothing if one ran until the end, or until a fault stopped it.
std::optional<Time> end_of_all_servers(const RunFacts& facts) {
  const std::vector<ServerSpan>& spans = facts.server_spans;
  if (spans.empty() || std::ranges::any_of(spans, [](const ServerSpan& span) { return !span.to; })) return {};
  const ServerSpan& last = *std::ranges::max_element(spans, {}, &ServerSpan::to);
  return last.was_stopped ? std::nullopt : last.to;
}

/// Had all servers that had started ended by themselves at this time? A restart may run them again later.
bool had_all_servers_ended(const RunFacts& facts, Time at) {
  bool has_any_started = false;
  for (const ServerSpan& span : facts.server_spans) {
    if (span.from > at) continue;
    if (!span.to || *span.to > at || span.was_stopped) return false;
    has_any_started = true;
  }
  return has_any_started;
}

void print_ended_servers(const RunResult& result, const Console& console) {
  if (std::ranges::contains(result.findings, property_of_batch_jobs.check, &Finding::check)) return;  // they should
  if (const auto end = end_of_all_servers(result.facts))
    print_wrapped("no server ran after " + rounded(*end) + ", because all had ended", Style::Doubt, console);
  const auto late = static_cast<std::uint64_t>(std::ranges::count_if(result.faults, [&](const FaultReport& fault) {
    return fault.began_at && had_all_servers_ended(result.facts, *fault.began_at);
  }));
  if (late > 0) print_wrapped(counted(late, "fault") + " began when all servers had ended", Style::Doubt, console);
}

void print_roles(const RunResult& result, const Console& console) {
  for (const auto& [role, machines] : result.facts.roles) {
    std::multimap<Time, std::string> first_times;
    for (const auto& [machine, times] : machines)
      if (!times.empty()) first_times.emplace(times.front(), result.machine_names.of(machine));
    if (role == "leader" && !first_times.empty()) continue;  // leaders have a section of their own
    std::vector<std::string> names;
    for (const auto& [at, name] : first_times) names.push_back(name + " (first at " + rounded(at) + ")");
    const std::string who = names.empty() ? "nobody took it" : enumerate(names);
    print_wrapped("role " + printable(role) + ": " + who, names.empty() ? Style::Doubt : Style::Plain, console);
  }
}

/// Shows that the marks of the programs arrive, also if none is violated.
void print_marks_of_machines(const RunResult& result, const Console& console) {
  constexpr std::size_t most = 20;
  const std::vector<MarkCount>& marks = result.marks.all();
  if (result.machines.empty() || marks.empty()) return;
  console.heading("Assertions");
  ConsoleTable table;
  for (std::size_t i = 0; i < std::min(marks.size(), most); ++i) {
    const MarkCount& mark = marks[i];
    const char* const state = mark.first_broken      ? "violated"
                              : mark.times_true > 0  ? "held"
                              : mark.times_false > 0 ? "never true"
                                                     : "not reached";
    table.row({{state, mark.first_broken ? Style::Bad : Style::Plain},
               {std::string(name_of(mark.kind))},
               {printable(shortened(mark.name, 100))}});
  }
  table.print(console);
  if (marks.size() > most) console.out << "  and " << grouped(marks.size() - most) << " more (--json lists all)\n";
}

/// Names the host file of each program, and the link that led to it, such as that of a virtual environment.
void print_resolved_programs(const RunFacts& facts, const Console& console) {
  std::set<std::string> programs;
  for (const auto& [path, file] : facts.programs) {
    const std::string in_project = host_path_of(path, "{here}");
    programs.insert(printable(path == file ? file : in_project + " (" + file + ")"));
  }
  if (!programs.empty())
    print_wrapped("programs: " + enumerate(std::vector(programs.begin(), programs.end())), Style::Plain, console);
}

}  // namespace

std::string machines_text(const Scenario& scenario) {
  const MachineNames names(scenario);
  std::string list;
  std::size_t first = 0;
  for (const MachineGroup& group : scenario.machines) {
    if (group.count == 0) continue;
    list += (list.empty() ? "" : ", ") + names.all()[first];
    first += group.count;
    if (group.count > 1) list += (group.count == 2 ? ", " : " to ") + names.all()[first - 1];
  }
  return counted(names.all().size(), "machine") + " (" + printable(shortened(list, 100)) + ")";
}

void print_machines(const RunResult& result, const Console& console) {
  const std::vector<std::string>& absent = result.facts.absent_calls;
  if (result.machines.empty() && absent.empty() && result.facts.programs.empty()) return;
  console.heading("Machines");
  if (!result.machines.empty()) print_table_of_machines(result.machines, console);
  print_resolved_programs(result.facts, console);
  print_roles(result, console);
  print_ended_servers(result, console);
  if (!absent.empty()) print_wrapped("ENOSYS, as on an older kernel: " + enumerate(absent), Style::Plain, console);
  print_last_lines(result, console);
  print_log_without_ready(result, console);
  print_marks_of_machines(result, console);
}

void print_hints_at_here(const Scenario& scenario, const RunResult& result, const Console& console) {
  if (result.machines.empty() || result.verdict == Verdict::Ok) return;
  std::set<std::string> files;
  for (const PlacedMachine& machine : placed_machines(scenario)) {
    const MachineGroup& group = *machine.group;
    const std::vector<CommandSummary>& commands = result.machines.at(index(machine.process)).commands;
    for (std::size_t i = 0; i < commands.size(); ++i) {
      if (!commands[i].failure || !group.directory.empty()) continue;
      const MachineCommand words = all_commands_of(group).at(i);
      for (std::size_t word = 1; word < words.size(); ++word)
        if (lies_only_beside_scenario(words[word], group)) files.insert(printable(words[word]));
    }
  }
  for (const std::string& file : files)
    console.out << "hint: commands start in " << folder_of_machines << "; write {here}/" << file
                << " for the file beside the scenario\n";
}

void warn_of_changed_host(const Scenario& scenario, const Console& console) {
  warn_of_shadowed_programs(scenario, console);
  const std::vector<std::string> changes = sentences_of(changes_since(scenario.host));
  if (changes.empty()) return;
  std::string text = "warning: this run may differ from the saved one, because this host differs:";
  for (const std::string& change : changes) text += "\n  " + change;
  console.out.flush();
  complain(text, console);
}

void add_machines_json(const RunResult& result, ordered_json& report) {
  if (!result.machines.empty() || !result.facts.host_files.empty() || !result.facts.gaps.empty())
    report["gaps"] = result.facts.gaps;
  if (!result.facts.absent_calls.empty()) report["absent_calls"] = result.facts.absent_calls;
  for (const auto& [path, file] : result.facts.programs) report["programs"].push_back({{"path", path}, {"file", file}});
  if (const auto end = end_of_all_servers(result.facts)) report["servers_ended_ns"] = end->time_since_epoch().count();
  if (result.machines.empty()) return;
  for (const MarkCount& mark : result.marks.all())
    report["marks"].push_back(
        {{"kind", name_of(mark.kind)}, {"name", mark.name}, {"true", mark.times_true}, {"false", mark.times_false}});
  if (report.contains("leaders"))
    for (ordered_json& leader : report["leaders"])
      leader["machine"] = result.machine_names.of(ProcessId{leader["process"].get<std::uint32_t>()});
  for (const MachineSummary& machine : result.machines) {
    ordered_json json{{"name", machine.name},    {"address", machine.address},  {"client", machine.is_client},
                      {"down", machine.is_down}, {"paused", machine.is_paused}, {"commands", ordered_json::array()}};
    for (const CommandSummary& command : machine.commands) json["commands"].push_back(json_of_command(command));
    report["machines"].push_back(std::move(json));
  }
  for (const auto& [role, machines] : result.facts.roles) {
    for (const auto& [machine, times] : machines) {
      ordered_json& taken = report["machines"][index(machine)]["roles"][role]["taken_ns"] = ordered_json::array();
      for (const Time at : times) taken.push_back(at.time_since_epoch().count());
    }
  }
}

void add_host_changes_json(const Scenario& scenario, ordered_json& report) {
  if (scenario.host == HostFacts{}) return;
  const HostChanges changes = changes_since(scenario.host);
  report["host_changes"] = {{"processor", changes.processor.empty() ? ordered_json() : ordered_json(changes.processor)},
                            {"lost_features", changes.lost_features},
                            {"new_features", changes.new_features},
                            {"changed_files", changes.changed_files},
                            {"missing_files", changes.missing_files},
                            {"changed_variables", changes.changed_variables}};
}

}  // namespace faultline
