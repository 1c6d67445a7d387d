// migration.hpp: derives the fields that scenario files of earlier releases could not contain.
//
// - e648f02 and a9898f9 had no "version" key. If such a file lists the violations that it expects, the list lacks the
//   properties that were added since. Expect::is_unversioned makes check/expect_migration.hpp accept these, and
//   makes to_json() omit "version", so that a rewritten file keeps its meaning.
// - Up to 60d002a3, only the generated name and "about" identified an unconfirmed counterexample.
#pragma once
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// `file` is the JSON object from which the scenario was read.
void migrate_scenario(json_text::Value file, Scenario&);

}  // namespace faultline
