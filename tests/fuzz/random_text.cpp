#include "tests/fuzz/random_text.hpp"

#include "sim/core/characters.hpp"

namespace faultline::fuzz {
namespace {

std::string as_utf16(std::string_view text, bool is_big_endian) {
  std::string bytes;
  const auto add_unit = [&](char32_t unit) {
    const auto high = static_cast<char>(unit >> 8), low = static_cast<char>(unit & 0xff);
    bytes += is_big_endian ? high : low;
    bytes += is_big_endian ? low : high;
  };
  while (!text.empty()) {
    const auto [code, size] = first_character(text).value();
    text.remove_prefix(size);
    if (code < 0x10000) {
      add_unit(code);
    } else {
      add_unit(0xd800 + ((code - 0x10000) >> 10));
      add_unit(0xdc00 + (code & 0x3ff));
    }
  }
  return bytes;
}

}  // namespace

std::string one_of(Draws& draws, std::initializer_list<std::string_view> all) {
  return std::string(all.begin()[draws.below(all.size())]);
}

std::string random_bytes(Draws& draws, std::size_t most) {
  std::string bytes(draws.below(most + 1), '\0');
  for (char& byte : bytes) byte = static_cast<char>(draws.next());
  return bytes;
}

std::string random_line(Draws& draws, std::size_t most) {
  struct Range {
    char32_t first, last;
  };
  constexpr Range ranges[] = {{' ', '~'}, {' ', '~'}, {' ', '/'}, {0xa0, 0x7ff}, {0x800, 0xd7ff}, {0x10000, 0x10ffff}};
  std::string text;
  for (auto left = draws.below(most + 1); left > 0; --left) {
    const Range range = ranges[draws.below(std::size(ranges))];
    append_character(text, static_cast<char32_t>(range.first + draws.below(range.last - range.first + 1)));
  }
  return text;
}

std::string random_digits(Draws& draws, std::size_t most) {
  std::string digits(1, static_cast<char>('1' + draws.below(9)));
  for (auto left = draws.below(most); left > 0; --left) digits += static_cast<char>('0' + draws.below(10));
  return digits;
}

std::string saved_by_editor(Draws& draws, std::string_view text) {
  const std::string line_end = one_of(draws, {"\n", "\n", "\r\n", "\r"});
  const bool is_utf16 = draws.below(6) == 0;
  std::string saved = is_utf16 || draws.below(4) == 0 ? "\xef\xbb\xbf" : "";
  for (const char c : text) {
    if (c == '\n') saved += line_end;
    else saved += c;
  }
  return is_utf16 ? as_utf16(saved, draws.below(2) == 0) : saved;
}

}  // namespace faultline::fuzz
