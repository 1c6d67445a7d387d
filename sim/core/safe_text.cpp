#include "sim/core/safe_text.hpp"

#include <sodium.h>

#include <algorithm>
#include <boost/nowide/utf/utf.hpp>
#include <utility>

#include "sim/core/characters.hpp"

namespace faultline {
namespace {

constexpr char32_t replacement_code = 0xfffd;
constexpr std::string_view replacement_bytes = "\xef\xbf\xbd";

using Utf8Traits = boost::nowide::utf::utf_traits<char>;

/// Calls `see` with the code and the bytes of each character. A byte that is no UTF-8 counts as U+FFFD.
template <class See> void for_each_code(std::string_view text, const See& see) {
  while (!text.empty()) {
    const auto character = first_character(text);
    if (character) see(character->code, text.substr(0, character->size));
    else see(replacement_code, replacement_bytes);
    text.remove_prefix(character ? character->size : 1);
  }
}

bool is_control_code(char32_t c) { return c < 0x20 || (c >= 0x7f && c < 0xa0); }

/// The bidirectional controls of Unicode, and its separators of lines and paragraphs.
bool is_layout_code(char32_t c) {
  return c == 0x61c || c == 0x200e || c == 0x200f || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
}

/// Spreadsheets skip blanks before a formula. A number such as -1.5 is none.
bool looks_like_formula(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\n"), text.size()));
  if (text.starts_with('=') || text.starts_with('@')) return true;
  return (text.starts_with('+') || text.starts_with('-')) && text.find_first_not_of("0123456789.", 1) != text.npos;
}

}  // namespace

std::size_t unfinished_character(std::string_view text) {
  for (std::size_t back = 1; back <= std::min<std::size_t>(3, text.size()); ++back) {
    const char c = text[text.size() - back];
    if (Utf8Traits::is_lead(c)) return std::cmp_greater_equal(Utf8Traits::trail_length(c), back) ? back : 0;
  }
  return 0;
}

std::string_view cut_at_character(std::string_view text, std::size_t most_bytes) {
  if (text.size() <= most_bytes) return text;
  return text.substr(0, most_bytes - unfinished_character(text.substr(0, most_bytes)));
}

std::string terminal_text(std::string_view text) {
  std::string shown;
  for_each_code(text, [&](char32_t code, std::string_view bytes) {
    if (code == '\n' || code == '\t' || !(is_control_code(code) || is_layout_code(code))) {
      shown += bytes;
      return;
    }
    shown += "\\u";
    for (int shift = 12; shift >= 0; shift -= 4) shown += "0123456789abcdef"[code >> shift & 15];
  });
  return shown;
}

std::string hex_text(std::string_view bytes) {
  std::string digits(2 * bytes.size() + 1, '\0');
  return sodium_bin2hex(digits.data(), digits.size(), reinterpret_cast<const unsigned char*>(bytes.data()),
                        bytes.size());
}

std::string xml_text(std::string_view text) {
  std::string xml;
  for_each_code(text, [&](char32_t code, std::string_view bytes) {
    if (code == '&') xml += "&amp;";
    else if (code == '<') xml += "&lt;";
    else if (code == '>') xml += "&gt;";
    else if (code == '"') xml += "&quot;";
    else if (is_control_code(code) || is_layout_code(code)) xml += ' ';
    else xml += code == 0xfffe || code == 0xffff ? replacement_bytes : bytes;
  });
  return xml;
}

std::string csv_text(std::string_view text) {
  const std::string shown = terminal_text(text);
  return looks_like_formula(shown) ? "'" + shown : shown;
}

std::string csv_cell(std::string_view text) {
  std::string cell = csv_text(text);
  if (cell.find_first_of(",;\t\"\n") == cell.npos) return cell;  // some spreadsheets also split at ; and tabs
  std::string in_quotes = "\"";
  for (const char c : cell) in_quotes.append(c == '"' ? 2 : 1, c);
  return in_quotes + '"';
}

}  // namespace faultline
