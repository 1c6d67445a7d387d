// keyed_text.hpp: finds a string such as "leads term {key}" in a log line.
#pragma once
#include <optional>
#include <string>
#include <string_view>

namespace faultline {

struct KeyedMatch {
  std::size_t at = 0;  ///< in the line
  std::string key{};   ///< empty if the string has no {key}
};

bool has_key_placeholder(std::string_view text);
/// {key} extends to the string's next text. At either end of the string, it extends to white space or a double quote,
/// and it excludes the punctuation at the end of a sentence.
std::optional<KeyedMatch> find_keyed_text(std::string_view text, std::string_view line);

}  // namespace faultline
