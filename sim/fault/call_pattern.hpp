// call_pattern.hpp: how a trigger names calls between machines, such as "POST /orders/*/pay".
//
// A call is summarized in one line (machines/rpc/decoder.hpp). A pattern matches whole words anywhere in that line, and
// "*" matches any one word. A word consists of letters, digits, "_", "-" and ".". A match cannot end inside a path, so
// "GET /orders" matches "GET /orders?all" but not "GET /orders/7".
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace faultline {

bool matches_call(std::string_view pattern, std::string_view summary);

/// Returns a pattern for all calls that differ from this name only in ids: each word with a digit becomes "*".
std::string pattern_of_call(std::string_view name);

/// The words of a text, in order. Dots and hyphens at either end are not part of a word.
std::vector<std::string_view> words_of_call(std::string_view);

}  // namespace faultline
