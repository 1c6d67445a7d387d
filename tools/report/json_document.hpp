// json_document.hpp: JSON as commands print it.
#pragma once
#include <nlohmann/json.hpp>
#include <string>

namespace faultline::tools {

/// Like dump(), but a byte that is no UTF-8 becomes U+FFFD and no exception. An `indent` of -1 gives one line.
inline std::string json_document(const nlohmann::ordered_json& json, int indent = 2) {
  return json.dump(indent, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

}  // namespace faultline::tools
