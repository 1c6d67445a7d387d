// difference_of_values.hpp: the field in which two versions of a message differ, to tell what a lie was about.
#pragma once
#include <optional>
#include <string>

namespace faultline {

struct DifferentField {
  std::string name;        ///< such as "text"
  std::string one, other;  ///< its two values, as JSON
  bool is_text = false;
};
/// Compares two JSON texts. Returns the first text that differs, or else the first other value. Ignores signatures,
/// because they change with any field. Returns nothing if no field that both have differs.
std::optional<DifferentField> find_different_field(const std::string& one, const std::string& other);

}  // namespace faultline
