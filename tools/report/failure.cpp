#include "tools/report/failure.hpp"

#include <algorithm>
#include <chrono>
#include <set>

#include "check/mark_findings.hpp"
#include "faults/machines/smaller_machines.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/machines.hpp"
#include "tools/command_line/problems.hpp"
#include "tools/machines/host_facts.hpp"
#include "tools/machines/machine_programs.hpp"
#include "tools/report/descriptions.hpp"
#include "tools/report/machine_story.hpp"
#include "tools/report/report.hpp"
#include "tools/report/story.hpp"
#include "tools/run/load.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {

bool has_schedule(const Scenario& s, const Console& console) {
  if (s.schedule.empty()) return false;
  complain("this scenario has a \"schedule\", so it repeats a single run; remove the schedule first", console);
  return true;
}

static Scenario with_lines_of_story(const Shrunk& shrunk, const std::string& title,
                                    const std::vector<std::string>& lines) {
  Scenario s = shrunk.scenario;
  s.name = title + " violates " + name_of(shrunk.failure);
  s.about.clear();
  for (const std::string& line : lines) s.about += (s.about.empty() ? "" : "\n") + line;
  return s;
}

Scenario with_story(const Shrunk& shrunk, const std::string& title) {
  return with_lines_of_story(shrunk, title, story(shrunk.scenario, shrunk.failure));
}

Scenario with_story_and_host(const Shrunk& shrunk, const std::string& title, const std::function<bool()>& goes_on) {
  const std::string warning = warning_of_second_run(shrunk);
  // The story takes only one more run, so it is worth a short wait after an interruption.
  const auto latest = std::chrono::steady_clock::now() + std::chrono::seconds(10);
  const auto may_tell = [&] {
    return shrunk.second_run != SecondRun::WithoutFailure && (goes_on() || std::chrono::steady_clock::now() < latest);
  };
  std::vector<std::string> lines = story_of_real_programs(shrunk.scenario, shrunk.failure, may_tell);
  if (!warning.empty()) lines.push_back("warning: " + warning);
  return with_host(with_lines_of_story(shrunk, title, lines), shrunk.host_files);
}

Scenario with_host(Scenario scenario, const std::vector<std::string>& host_files) {
  RunFacts facts;
  facts.host_files = host_files;
  HostFacts host = host_facts_of(facts);
  if (!host_files.empty()) host.path = default_path_of_machines(scenario.host);
  if (!host_files.empty()) host.directory = project_directory_of(scenario);
  host.snapshot = scenario.host.snapshot;
  host.environment = scenario.host.environment;
  scenario.host = std::move(host);
  add_variables_of_shell(scenario);
  return scenario;
}

std::string warning_of_second_run(const Shrunk& shrunk) {
  const std::string advice = ", so the run does not repeat; `run --verify` names the first call that differs";
  if (shrunk.second_run == SecondRun::WithOtherDigest)
    return "a second run had the failure, but another digest" + advice;
  return shrunk.second_run == SecondRun::WithoutFailure ? "a second run did not have the failure" + advice : "";
}

std::string plain_name(const std::string& text) {
  std::string name;
  for (unsigned char c : text) {
    if (std::isalnum(c) || c == '-') name += static_cast<char>(c);
    else if (!name.empty() && name.back() != '-') name += '-';
  }
  constexpr std::size_t longest = 200;  // the name of a mark may be longer than that of a file may be
  name.resize(std::min(name.size(), longest));
  while (name.ends_with('-')) name.pop_back();
  return name;
}

bool write_or_complain(const std::string& file, const std::string& text, const Console& console) {
  const auto problem = write_file(file, text);
  if (problem) complain(*problem, console);
  return !problem;
}

std::string size_text(const Shrunk& s) {
  const bool has_machines = !s.scenario.machines.empty();
  const auto has_written = [](const MachineGroup& group) { return group.workload && group.workload->requests; };
  const std::string written = std::ranges::any_of(s.scenario.machines, has_written)
                                  ? counted(smaller_machines::count_written_requests(s.scenario), "request") + ", "
                                  : "";
  const std::string events =  // a run with fewer faults may do more
      s.events_after <= s.events_before
          ? grouped(s.events_after) + " of " + counted(s.events_before, "event")
          : counted(s.events_after, "event") + " (" + grouped(s.events_before) + " before shrinking)";
  std::string text =
      count_of_processes_text(s.scenario) + ", " + counted(s.scenario.faults.size(), "fault") + ", " + written +
      (has_machines ? "until " + time_text(s.scenario.until) : counted(s.scenario.workload.size(), "request")) +
      (has_machines && s.events_before == 0 ? "" : ", " + events);  // an interruption came before they were counted
  return text + (s.finished ? "" : " (and could be smaller: shrinking ended before it was done)");
}

bool may_have_property(const Algorithm& algorithm, const std::string& property) {
  const auto has = [&](std::span<const Property> all) {
    return std::ranges::count(all, property, &Property::check) > 0;
  };
  if (std::ranges::count(checks_of_any_run, property) > 0 || is_check_of_marks(property)) return true;
  std::set<const Algorithm*> seen{&algorithm};
  for (std::vector<const Algorithm*> open{&algorithm}; !open.empty();) {
    const Algorithm* const next = open.back();
    open.pop_back();
    if (has(next->port->properties) || has(next->properties)) return true;
    for (const PartInfo& part : next->parts)
      for (const Algorithm* below : catalog().providing(*part.port))
        if (seen.insert(below).second) open.push_back(below);
  }
  return false;
}

bool are_properties(const std::vector<std::string>& names, const Console& console) {
  auto known = property_names();
  known.insert(known.end(), std::begin(checks_of_any_run), std::end(checks_of_any_run));
  for (const MarkKind kind : {MarkKind::Always, MarkKind::Unreachable}) known.emplace_back(check_of(kind));
  for (const std::string& name : names) {
    if (std::ranges::find(known, name) != known.end()) continue;
    complain("there is no property \"" + name + "\"" + did_you_mean(name, known) +
                 " (`faultline list properties` lists them)",
             console);
    return false;
  }
  return true;
}

}  // namespace faultline::tools
