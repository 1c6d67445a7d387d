// words.hpp: helpers for messages: suggestions for misspelt words, lists of words, and text in XML.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace faultline {

/// The candidate that looks most like `word`, which is probably misspelt. Empty if no candidate looks like it.
std::string nearest(std::string_view word, const std::vector<std::string>& candidates);

/// Returns a suggestion, such as `; did you mean "crash"?`. Empty if no candidate looks like `word`.
std::string did_you_mean(std::string_view word, const std::vector<std::string>& candidates);

/// Joins the words, such as "a, b and c".
std::string enumerate(const std::vector<std::string>& words, std::string_view last = "and");

/// Such as "a crash" or "an outage", judging by the first letter.
inline std::string with_article(std::string_view noun) {
  return (noun.find_first_of("aeiou") == 0 ? "an " : "a ") + std::string(noun);
}

/// Escapes a text for XML. sim/core/safe_text.hpp says how.
std::string xml_text(std::string_view text);

}  // namespace faultline
