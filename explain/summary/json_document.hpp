// json_document.hpp: JSON as commands print it.
#pragma once
#include <nlohmann/json.hpp>
#include <string>

namespace faultline::explain {

/// Like dump(), but a byte that is no UTF-8 becomes U+FFFD and no exception. An `indent` of -1 gives one line.
inline std::string json_document(const nlohmann::ordered_json& json, int indent = 2) {
  return json.dump(indent, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

/// The key "version" of each printed object. If a command prints a list, each element has the key. A new key needs no
/// new version (docs/reference/compatibility.md).
inline constexpr int json_output_version = 1;

}  // namespace faultline::explain
