// characters.hpp: UTF-8, and words for the characters that a word processor puts in place of those that were typed.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace faultline {

struct Utf8Character {
  char32_t code;
  std::size_t size;  ///< in bytes
};
/// Returns the character with which the text begins. Nothing if the text is empty or begins with malformed UTF-8.
std::optional<Utf8Character> first_character(std::string_view text);

void append_character(std::string& text, char32_t code);

/// A character that looks like one of ASCII, or that cannot be seen.
struct Lookalike {
  std::size_t offset;  ///< in bytes
  std::string name;    ///< such as "a no-break space (U+00A0)"
  std::string remedy;  ///< such as "write a plain space"
};
/// Finds the first curly quote, dash, unusual space or invisible character of the text.
std::optional<Lookalike> find_lookalike(std::string_view text);
/// The same, if the text begins with it.
std::optional<Lookalike> leading_lookalike(std::string_view text);

/// Ends a message about a word that is not known, such as "; it has a no-break space (U+00A0): write a plain space".
/// Empty if the word has no such character.
std::string lookalike_hint(std::string_view word);

}  // namespace faultline
