// scenario_parts.hpp: reaches the times and the lists of processes of a scenario, so that shrinking can change them.
#pragma once
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Calls `action` for the beginning of each line, and for the end of the run.
template <class Action> void each_moment(Scenario& s, const Action& action) {
  for (Fault& f : s.faults) action(f.at);
  for (Work& w : s.workload) action(w.first());
  action(s.until);
}

inline void end_scenario_at(Scenario& s, Time until) {
  s.until = until;
  std::erase_if(s.faults, [&](const Fault& f) { return f.at > until; });
  std::erase_if(s.workload, [&](const Work& w) { return w.first() > until; });
}

/// Returns the fault's target list with that number, or null if there are fewer.
inline std::vector<ProcessId>* find_target_list(Fault& fault, std::size_t which) {
  std::vector<std::vector<ProcessId>*> all;
  for_each_target(fault, [&](Target& t, std::string_view) {
    if (auto* list = std::get_if<std::vector<ProcessId>>(&t)) all.push_back(list);
  });
  return which < all.size() ? all[which] : nullptr;
}

}  // namespace faultline
