#include "sim/core/characters.hpp"

#include <boost/nowide/utf/convert.hpp>
#include <charconv>
#include <cstdio>
#include <iterator>

namespace faultline {
namespace {

struct LookalikeRange {
  char32_t first, last;
  std::string_view name, remedy;
};

constexpr std::string_view write_space = "write a plain space, or none", write_quote = "write the straight quote \"",
                           write_hyphen = "write the plain -", delete_character = "delete it";

/// The first range that has a character names it.
constexpr LookalikeRange lookalike_ranges[] = {
    {0x00a0, 0x00a0, "a no-break space", write_space},
    {0x202f, 0x202f, "a narrow no-break space", write_space},
    {0x2000, 0x200a, "a typographic space", write_space},
    {0x205f, 0x205f, "a typographic space", write_space},
    {0x3000, 0x3000, "an ideographic space", write_space},
    {0x200b, 0x200b, "a zero-width space", delete_character},
    {0xfeff, 0xfeff, "a byte order mark", delete_character},
    {0x00ad, 0x00ad, "a soft hyphen", delete_character},
    {0x200c, 0x200f, "an invisible character", delete_character},
    {0x202a, 0x202e, "an invisible character", delete_character},
    {0x2060, 0x2069, "an invisible character", delete_character},
    {0x0085, 0x0085, "a line separator", "write a plain line break"},
    {0x2028, 0x2029, "a line separator", "write a plain line break"},
    {0x2018, 0x201f, "a curly quote", write_quote},
    {0x00ab, 0x00ab, "an angle quote", write_quote},
    {0x00bb, 0x00bb, "an angle quote", write_quote},
    {0x2032, 0x2033, "a prime", write_quote},
    {0x2212, 0x2212, "a typographic minus", write_hyphen},
    {0x2010, 0x2011, "a typographic hyphen", write_hyphen},
    {0x2012, 0x2015, "a dash", write_hyphen},
    {0x2026, 0x2026, "an ellipsis", "write plain dots"},
    {0xff01, 0xff5e, "a full-width character", "write the ASCII character"},
};

namespace utf = boost::nowide::utf;

template <class Unit> std::optional<EncodedCharacter> decode_character(std::basic_string_view<Unit> text) {
  auto next = text.begin();
  const char32_t code = utf::utf_traits<Unit>::decode(next, text.end());
  if (code == utf::illegal || code == utf::incomplete) return {};
  return EncodedCharacter{code, static_cast<std::size_t>(next - text.begin())};
}

constexpr std::size_t unicode_escape_size = 6;

std::optional<char16_t> escaped_unit(std::string_view text) {
  if (text.size() < unicode_escape_size || !text.starts_with("\\u")) return {};
  const char* const end = text.data() + unicode_escape_size;
  std::uint16_t unit = 0;
  if (std::from_chars(text.data() + 2, end, unit, 16).ptr != end) return {};
  return unit;
}

}  // namespace

std::optional<EncodedCharacter> first_character(std::string_view text) { return decode_character(text); }
std::optional<EncodedCharacter> first_character(std::u16string_view text) { return decode_character(text); }

std::optional<EncodedCharacter> escaped_character(std::string_view text) {
  const auto first = escaped_unit(text);
  if (!first) return {};
  const std::u16string units{*first, escaped_unit(text.substr(unicode_escape_size)).value_or(0)};
  const auto [code, size] = first_character(units).value_or(EncodedCharacter{*first, 1});
  return EncodedCharacter{code, size * unicode_escape_size};
}

bool is_surrogate(char32_t code) { return code >= 0xd800 && code < 0xe000; }

void append_character(std::string& text, char32_t code) {
  utf::utf_traits<char>::encode(code, std::back_inserter(text));
}

std::u16string to_utf16(std::string_view text) {
  return utf::convert_string<char16_t>(text.data(), text.data() + text.size());
}

std::optional<Lookalike> leading_lookalike(std::string_view text) {
  const auto character = first_character(text);
  if (!character || character->size == 1) return {};
  for (const LookalikeRange& range : lookalike_ranges) {
    if (character->code < range.first || character->code > range.last) continue;
    char number[16];
    std::snprintf(number, sizeof number, " (U+%04X)", static_cast<unsigned>(character->code));
    return Lookalike{0, std::string(range.name) + number, std::string(range.remedy)};
  }
  return {};
}

std::optional<Lookalike> find_lookalike(std::string_view text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    auto found = leading_lookalike(text.substr(at));
    if (!found) continue;
    found->offset = at;
    return found;
  }
  return {};
}

std::string lookalike_hint(std::string_view word) {
  const auto found = find_lookalike(word);
  return found ? "; it contains " + found->name + ": " + found->remedy : "";
}

}  // namespace faultline
