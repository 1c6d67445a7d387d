// smaller_machines.hpp: single changes that make a scenario of machines smaller.
#pragma once
#include "faults/shrinking/scenario_parts.hpp"
#include "machines/search/smaller_machines.hpp"

namespace faultline::smaller_machines {

inline void end_at(Scenario& scenario, Time until) { end_scenario_at(scenario, until); }
inline void cut_out(Scenario& scenario, const RealCourse& course, Time from, Duration length) {
  cut_out_period(scenario, course, from, length);
}

}  // namespace faultline::smaller_machines
