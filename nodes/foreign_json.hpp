// foreign_json.hpp: JSON that a program has written. The reader of scenarios refuses some of it, but zeros and broken
// characters are typical of binary keys and of damaged data, and must reach the judge.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>

#include "sim/core/json_nesting.hpp"

namespace faultline::nodes {

/// Replaces each \u0000 by \u2400, the symbol for it.
std::string with_visible_zeros(std::string json);

/// The same, and half a surrogate pair becomes a text such as \\udc80, a byte that is no UTF-8 one such as \\x80, and
/// NaN, Infinity and -Infinity become strings. So values that differ still differ.
std::string readable_json(std::string_view json);

/// The text up to the end of the object with which it begins. Empty if that has not ended.
std::string_view first_json_object(std::string_view text);

/// Replaces each list and object that is inside `depth` others by the string "...".
std::string json_without_depths(std::string_view json, std::size_t depth);

}  // namespace faultline::nodes
