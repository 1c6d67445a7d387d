// scenario_parts.hpp: reaches the times and the lists of processes of a scenario, so that shrinking can change them.
#pragma once
#include <set>
#include <vector>

#include "faults/workers/real_course.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Calls `action` for the start time of each fault, workload line and reseed.
void each_start_time(auto& scenario, const auto& action) {
  for (auto& f : scenario.faults) action(f.at);
  for (auto& w : scenario.workload) action(w.first());
  for (auto& reseed : scenario.reseeds) action(reseed.at);
}
std::set<Time> start_times_of(const Scenario&);

/// Calls `action` for each start time, and for the end of the run.
template <class Action> void each_moment(Scenario& s, const Action& action) {
  each_start_time(s, action);
  action(s.until);
}

/// Calls `action` for each workload's list of written requests.
void each_written_list(auto& scenario, const auto& action) {
  for (auto& group : scenario.machines)
    if (group.workload && group.workload->requests) action(*group.workload->requests);
}
std::size_t count_written_requests(const Scenario&);

/// Also removes everything that would begin later, and written requests in the final-read phase.
void end_scenario_at(Scenario&, Time until);
/// Removes a period from the run. Later moments come earlier, and faults that were active then become shorter.
void cut_out_period(Scenario&, const RealCourse&, Time from, Duration length);

/// Returns the fault's target list with that number, or null if there are fewer.
inline std::vector<ProcessId>* find_target_list(Fault& fault, std::size_t which) {
  std::vector<std::vector<ProcessId>*> all;
  for_each_target(fault, [&](Target& t, std::string_view) {
    if (auto* list = std::get_if<std::vector<ProcessId>>(&t)) all.push_back(list);
  });
  return which < all.size() ? all[which] : nullptr;
}

}  // namespace faultline
