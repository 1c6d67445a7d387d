// key_schema.hpp: the part of the scenario schema that follows from the tables of keys (sim/scenario/file/keys.hpp).
#pragma once
#include <nlohmann/json.hpp>

namespace faultline::cli {

/// The schema without the fault types and the names in the catalog.
nlohmann::ordered_json schema_of_keys();

}  // namespace faultline::cli
