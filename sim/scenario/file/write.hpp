// write.hpp: a scenario as the text that a person would have written.
#pragma once
#include <string>

#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Writes the scenario as JSON, without default values. read_scenario reads the same value back.
std::string to_json(const Scenario& scenario);

/// One fault on one line, as it stands in "faults".
std::string to_json(const Fault& fault);
/// One event on one line, as it stands in the "events" of a schedule.
std::string to_json(const ScheduledEvent& event);

}  // namespace faultline
