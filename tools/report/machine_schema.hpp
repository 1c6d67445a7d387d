// machine_schema.hpp: the part of the scenario schema that follows from sim/scenario/machine_keys.hpp.
#pragma once
#include <nlohmann/json.hpp>

namespace faultline::tools {

/// Returns tools/report/schema_template.json with the keys of machine groups and of "host" filled in.
nlohmann::ordered_json template_with_machine_keys();

}  // namespace faultline::tools
