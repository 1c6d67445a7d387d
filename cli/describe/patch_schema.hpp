// patch_schema.hpp: the schema of scenario files that extend another one (run/load/extend.hpp).
#pragma once
#include <nlohmann/json_fwd.hpp>

namespace faultline::cli {

/// Changes the schema of complete scenarios, so that a file with "extends" may have null for a key, and may leave keys
/// of its objects to the base. Neither is allowed inside a list, because a list replaces that of the base.
void allow_patches(nlohmann::ordered_json& schema);

}  // namespace faultline::cli
