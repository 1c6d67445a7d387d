#include "faults/shrinking/scenario_parts.hpp"

#include <algorithm>

namespace faultline {

std::set<Time> start_times_of(const Scenario& scenario) {
  std::set<Time> times;
  each_start_time(scenario, [&](Time time) { times.insert(time); });
  return times;
}

std::size_t count_written_requests(const Scenario& s) {
  std::size_t count = 0;
  each_written_list(s, [&](const auto& requests) { count += requests.size(); });
  return count;
}

void end_scenario_at(Scenario& s, Time until) {
  s.until = until;
  if (s.finish_from >= finale_of(s)) s.finish_from.reset();
  if (s.fast_from >= until) s.fast_from.reset();
  std::erase_if(s.reseeds, [&](const ScenarioReseed& reseed) { return reseed.at > until; });
  std::erase_if(s.faults, [&](const Fault& f) { return f.at > until; });
  std::erase_if(s.workload, [&](const Work& w) { return w.first() > until; });
  for (MachineGroup& group : s.machines) {
    std::erase_if(group.upgrades, [&](const MachineUpgrade& upgrade) { return upgrade.at > until; });
    if (group.stalls.from >= until) group.stalls = {};
  }
  each_written_list(s, [&](auto& all) { std::erase_if(all, [&](const auto& r) { return r.at >= finale_of(s); }); });
}

void cut_out_period(Scenario& s, const RealCourse& course, Time from, Duration length) {
  const auto moved = [&](Time t) { return t <= from || t == Time::max() ? t : std::max(from, t - length); };
  for (std::size_t line = 0; line < s.faults.size(); ++line) {
    Fault& fault = s.faults[line];
    const Time began = course.beginnings.at(line).value_or(fault.at);
    if (fault.lasts) fault.lasts = std::max(moved(began + *fault.lasts) - moved(began), Duration{1});
    fault.at = moved(fault.at);
    for (auto* trigger : {&fault.when, &fault.until})
      if (*trigger && (*trigger)->latest) (*trigger)->latest = moved(*(*trigger)->latest);
  }
  for (Work& work : s.workload) work.first() = moved(work.first());
  for (MachineGroup& group : s.machines) {
    if (group.workload) group.start = moved(Time{group.start}).time_since_epoch();
    for (MachineUpgrade& upgrade : group.upgrades) upgrade.at = moved(upgrade.at);
    group.stalls.from = moved(group.stalls.from);
    group.stalls.to = moved(group.stalls.to);
    if (group.stalls.to <= group.stalls.from) group.stalls = {};
  }
  each_written_list(s, [&](auto& all) {
    for (auto& request : all) request.at = moved(request.at);
  });
  for (ScenarioReseed& reseed : s.reseeds) reseed.at = moved(reseed.at);
  for (std::optional<Time>* time : {&s.finish_from, &s.fast_from})
    if (*time) *time = moved(**time);
  s.until = moved(s.until);
}

}  // namespace faultline
