// characters.hpp: UTF-8 and UTF-16, and words for the characters that a word processor puts in place of typed ones.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace faultline {

struct EncodedCharacter {
  char32_t code;
  std::size_t size;  ///< in the units of its text
};
/// Returns the character with which the text begins. Nothing if the text is empty or its beginning is malformed.
std::optional<EncodedCharacter> first_character(std::string_view text);
std::optional<EncodedCharacter> first_character(std::u16string_view text);

/// Reads the escape \uXXXX with which the text begins, or both escapes of a surrogate pair. A lone half is returned
/// too.
std::optional<EncodedCharacter> escaped_character(std::string_view text);
bool is_surrogate(char32_t code);

void append_character(std::string& text, char32_t code);
/// Malformed UTF-8 becomes U+FFFD.
std::u16string to_utf16(std::string_view text);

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
