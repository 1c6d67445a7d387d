// migration.hpp: derives the fields that scenario files of earlier releases could not contain.
//
// Up to 60d002a3, only the generated name and "about" identified an unconfirmed counterexample.
#pragma once
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// `file` is the JSON object from which the scenario was read.
void migrate_scenario(json_text::Value file, Scenario&);

}  // namespace faultline
