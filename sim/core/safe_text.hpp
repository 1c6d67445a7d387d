// safe_text.hpp: shows any bytes as text on a terminal, in XML and in CSV. The result is always UTF-8.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>

namespace faultline {

/// A character that a terminal would obey becomes an escape such as \u001b, so JSON keeps its meaning. These are the
/// control characters but line feed and tab, and those that change the direction of writing. A byte that is no UTF-8
/// becomes U+FFFD.
std::string terminal_text(std::string_view text);

/// Escapes a text for XML. Control characters become blanks. What else XML does not allow becomes U+FFFD.
std::string xml_text(std::string_view text);

/// What a cell of a CSV file holds: the terminal_text(), after a ' if a spreadsheet would take it for a formula.
std::string csv_text(std::string_view text);
/// The csv_text(), in quotes if it needs them.
std::string csv_cell(std::string_view text);

/// Two lower-case hexadecimal digits for each byte.
std::string hex_text(std::string_view bytes);

/// The beginning of the text, with at most so many bytes. It does not end inside a character.
std::string_view cut_at_character(std::string_view text, std::size_t most_bytes);

/// How many bytes at the end of the text begin a character that is not complete: 0 to 3.
std::size_t unfinished_character(std::string_view text);

}  // namespace faultline
