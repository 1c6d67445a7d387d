#include "machines/report/setup_markdown.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/replace.hpp>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "explain/timeline/failing_line.hpp"
#include "explain/timeline/maintainer_report.hpp"
#include "machines/computer/machine_setup.hpp"
#include "machines/report/assumption_entries.hpp"
#include "run/trace/text.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/project_paths.hpp"
#include "sim/scenario/machines/shell_variables.hpp"

namespace faultline::explain {
namespace {

std::string section_on_disks(const Run& run) {
  std::string text;
  for (const auto& [note, loss] : losses_before(*run.focus, run, build_timeline(run))) {
    const RunLog::Event& e = run.log.events[note];
    text += fmt::format("- At {}, the disk of {} loses data. ", time_text(e.at), run.name(e.process));
    text += loss->ext4_objection.empty()
                ? "Default ext4 (`data=ordered`) can leave it in the same state.\n"
                : fmt::format("POSIX allows this exact state, but default ext4 prevents it, because it {}.\n",
                              printable(loss->ext4_objection));
  }
  if (text.empty()) text = "- No power loss discards data before the violation.\n";
  if (std::ranges::any_of(run.result.plan, [](const Fault& f) { return std::holds_alternative<SyscallFault>(f.what); }))
    text +=
        "- If a sync fails, its pages are never written, and a restarted process no longer reads them. On Linux "
        "they may stay in the page cache until they are evicted.\n";
  return "## File system\n\n" + text + "\n";
}

/// The modules that `go version -m` lists, such as "go.etcd.io/bbolt v1.3.11".
void add_go_modules(const std::string& program, std::vector<std::string>& lines) {
  std::ifstream file(program, std::ios::binary);
  std::set<std::string> modules;
  for (std::string line; std::getline(file, line);)
    if (line.starts_with("dep\t") || line.starts_with("mod\t"))
      if (std::string kind, name, version;
          std::istringstream(line) >> kind >> name >> version && version.starts_with('v'))
        modules.insert(printable(fmt::format("  {} {}", name, version)));
  lines.insert(lines.end(), modules.begin(), modules.end());
}

/// Whether a line has a number with two dots, which an address or a time has not, or one dot and the word "version".
bool names_version(std::string_view line) {
  constexpr std::string_view of_number = "0123456789.";
  for (std::size_t end = 0, begin = 0; begin != line.npos; begin = line.find_first_of("0123456789", end)) {
    end = line.find_first_not_of(of_number, begin + 1);
    const auto dots = std::ranges::count(line.substr(begin, end - begin), '.');
    if (dots == 2 || (dots == 1 && boost::icontains(line.substr(0, begin), "version"))) return true;
  }
  return false;
}

bool is_library_of_program(const std::string& file) {
  const auto has_any = [&](std::initializer_list<std::string_view> parts) {
    return std::ranges::any_of(parts, [&](std::string_view part) { return file.find(part) != file.npos; });
  };
  return (file.ends_with(".jar") || file.ends_with(".so") || has_any({".so.", ".dist-info/"})) &&
         !has_any({"/ld-", "/ld.so", "/libc.", "/libm.", "/libgcc", "/libnss", "/lib-dynload/", "/gconv/"});
}

/// Programs seldom store their version where it can be found, but most log it, and packages have it in their paths.
std::string section_on_versions(const Run& run) {
  constexpr std::size_t most_files = 30;
  std::set<std::string> files;
  for (const auto& [_, file] : run.result.facts.programs) files.insert(file);
  for (const std::string& file : run.result.facts.host_files)
    if (files.size() < most_files && is_library_of_program(file)) files.insert(file);
  std::vector<std::string> lines;
  std::set<const MachineGroup*> told;
  for (std::size_t event = 0; event < run.log.events.size(); ++event)
    if (const std::string line = program_line_at(run.log, event); names_version(line))
      if (const ProcessId p = run.log.events[event].process; told.insert(&group_of_process(run.scenario, p)).second)
        lines.push_back(run.name(p) + " logs: " + printable(line));
  for (const std::string& file : files) {
    lines.push_back(printable(file));
    add_go_modules(file, lines);
  }
  return "## Versions\n\n" + code_block(lines);
}

std::string section_on_settings(const Run& run) {
  std::string text = "## Settings\n\n";
  const auto shown = [](const std::string& written, const std::string& filled) {
    return first_reference_in(written).empty() ? filled : written;
  };
  auto groups = nlohmann::ordered_json::parse(to_json(run.scenario)).at("machines");
  for (const PlacedMachine& machine : placed_machines(run.scenario)) {
    std::vector<std::string> lines;
    if (machine.group->workload) {
      auto& settings = groups.at(machine.group->name);
      for (const char* key : {"requests", "here"}) settings.erase(key);
      lines.push_back("# a generated client, whose requests are among the steps: " + settings.dump());
    }
    for (const MachineCommand& written : all_commands_of(*machine.group)) {
      if (written.empty()) continue;
      const kernel::Command command = command_of_machine(run.scenario, machine.process, written);
      std::string line;
      for (const std::string& variable : command.environment) {
        const auto own = machine.group->environment.find(variable.substr(0, variable.find('=')));
        if (own != machine.group->environment.end())
          line += quoted(shown(own->first + "=" + own->second, variable)) + " ";
      }
      for (std::size_t i = 0; i < written.size(); ++i) line += quoted(shown(written[i], command.arguments.at(i))) + " ";
      lines.push_back(line.substr(0, line.size() - 1));
    }
    for (const kernel::MachineSetup::File& file : setup_of_machine(run.scenario, machine.process).files)
      if (machine.group->files.contains(file.path))
        lines.push_back(fmt::format("# {}{}", file.path,
                                    file.from.empty()
                                        ? ":\n" + shown(machine.group->files.at(file.path).text, file.text)
                                        : " is " + file.from));
    text += fmt::format("Host `{}`:\n\n{}", machine.name, code_block(lines));
  }
  return boost::replace_all_copy(text, here_on_machines, ".");
}

std::string section_on_logs(const Run& run) {
  constexpr std::size_t most_lines = 60;  // half from the first fault on, and half before the violation
  const RunLog& log = run.log;
  const auto fault = std::ranges::find(log.events, Kind::Fault, &RunLog::Event::kind);
  const Time end = run.focus->is_liveness ? Time::max() : log.events[run.focus->event].at;
  std::vector<std::string> lines;
  for (auto e = fault == log.events.end() ? log.events.begin() : fault; e != log.events.end() && e->at <= end; ++e)
    if (e->kind == Kind::Note && log.types.texts()[e->type].empty())
      lines.push_back(fmt::format(
          "{} {}: {}", time_text(e->at), run.name(e->process),
          printable(boost::replace_all_copy(log.text_of(std::size_t(e - log.events.begin())), "\t", "  "))));
  if (lines.size() > most_lines) *lines.erase(lines.begin() + most_lines / 2, lines.end() - most_lines / 2 - 1) = "...";
  return lines.empty() ? "" : "## Logs\n\n" + code_block(lines);
}

}  // namespace

std::string describe_machines(const Run& run) {
  return section_on_disks(run) + section_on_versions(run) + section_on_settings(run) + section_on_logs(run);
}

}  // namespace faultline::explain
