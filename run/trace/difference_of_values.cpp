#include "run/trace/difference_of_values.hpp"

#include <nlohmann/json.hpp>

#include "run/trace/text.hpp"

namespace faultline {

static void compare_fields(const std::string& name, const nlohmann::ordered_json& a, const nlohmann::ordered_json& b,
                           std::optional<DifferentField>& found) {
  if (a == b || name == "signature" || name == "votes" || (found && found->is_text)) return;
  if (a.is_object() && b.is_object()) {
    for (const auto& [key, value] : a.items())
      if (b.contains(key)) compare_fields(key, value, b[key], found);
  } else if (a.is_array() && b.is_array() && a.size() == b.size()) {
    for (std::size_t i = 0; i < a.size(); ++i) compare_fields(name, a[i], b[i], found);
  } else if (!found || a.is_string()) {
    found = {name, shortened(a.dump(), 40), shortened(b.dump(), 40), a.is_string()};
  }
}

std::optional<DifferentField> find_different_field(const std::string& one, const std::string& other) {
  std::optional<DifferentField> found;
  if (is_json(one) && is_json(other))
    compare_fields("content", nlohmann::ordered_json::parse(one), nlohmann::ordered_json::parse(other), found);
  return found;
}

}  // namespace faultline
