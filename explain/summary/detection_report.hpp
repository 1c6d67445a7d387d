// detection_report.hpp: what reports say of a failure detector: its wrong suspicions, and the crashes that it noticed.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "run/console/console.hpp"
#include "run/single/run_scenario.hpp"

namespace faultline::explain {

/// Prints nothing if there is no detector, or if it is below another protocol and had nothing to report.
void print_detection(const RunResult&, const Console&);
/// Adds "wrong_suspicions", "wrongly_suspected" and "detection" to the report, if the run has a detector.
void add_detection_json(const Measurements&, nlohmann::ordered_json& report);

}  // namespace faultline::explain
