#include "cli/fuzz/failure.hpp"

#include <algorithm>
#include <set>

#include "check/judge/mark_findings.hpp"
#include "cli/describe/descriptions.hpp"
#include "explain/summary/report.hpp"
#include "run/console/problems.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {

bool has_schedule(const Scenario& s, const Console& console) {
  if (s.schedule.empty()) return false;
  complain("this scenario has a \"schedule\", so it repeats a single run; remove the schedule first", console);
  return true;
}

Scenario with_host(Scenario scenario, const std::vector<std::string>& host_files) {
  const SystemUnderTest& system = system_of(scenario);
  return system.with_host_facts(std::move(scenario), host_files);
}

std::string warning_of_second_run(const Shrunk& shrunk) {
  const std::string advice = ", so the run is not reproducible; `run --verify` names the first call that differs";
  if (shrunk.second_run == SecondRun::WithOtherDigest)
    return "a second run had the failure, but a different digest" + advice;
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

std::string size_text(const Shrunk& s) {
  const std::string requests = counted(s.scenario.workload.size(), "request");
  std::string text = explain::count_of_processes_text(s.scenario) + ", " + counted(s.scenario.faults.size(), "fault") +
                     ", " + system_of(s.scenario).load_text(s.scenario).value_or(requests);
  if (s.events_before > 0)  // otherwise the first run was interrupted
    text += ", " + grouped(s.events_after) + " of " + counted(s.events_before, "event");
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
    if (has(next->port->properties) || has(source_of_properties(*next).properties)) return true;
    for (const PartInfo& part : next->parts)
      for (const Algorithm* below : catalog().providing(*part.port))
        if (!below->about.is_only_outermost && seen.insert(below).second) open.push_back(below);
  }
  return false;
}

bool are_properties(const std::vector<std::string>& names, const Console& console) {
  const auto known = property_names();
  for (const std::string& name : names) {
    if (std::ranges::find(known, name) != known.end()) continue;
    complain("there is no property \"" + name + "\"" + did_you_mean(name, known) +
                 " (`faultline list properties` lists them)",
             console);
    return false;
  }
  return true;
}

}  // namespace faultline::cli
