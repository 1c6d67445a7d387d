#include "tests/fuzz/mutation.hpp"

#include <algorithm>

#include "tests/fuzz/random_text.hpp"

namespace faultline::fuzz {
namespace {

using namespace std::string_view_literals;

/// Avoids long runs of zeros, because they are most of a saved search.
std::size_t random_place(std::string_view bytes, Draws& draws) {
  std::size_t at = draws.below(bytes.size());
  for (int tries = 0; tries < 20 && bytes.substr(at, 8).find_first_not_of('\0') == std::string_view::npos; ++tries)
    at = draws.below(bytes.size());
  return at;
}

std::string piece_of_syntax(Draws& draws) {
  return one_of(draws, {"{",       "}",    "[",    "]",        "(",   ")",    "\"",           ",",
                        ":",       ";",    "#",    "#_",       "#{",  "##",   "\\",           "\\u12",
                        "\\ud83d", "/*",   "//",   "-",        ".",   "\n",   "\r",           "\t",
                        "\0"sv,    "\xff", "\xc3", "\xc2\xa0", "nil", "null", "\xef\xbb\xbf", "\xe2\x80\x9c"});
}

void replace_digits(std::string& bytes, std::size_t from, Draws& draws) {
  constexpr std::string_view digits = "0123456789";
  const std::size_t begin = std::min(bytes.find_first_of(digits, from), bytes.size());
  const std::size_t end = std::min(bytes.find_first_not_of(digits, begin), bytes.size());
  bytes.replace(begin, end - begin,
                one_of(draws, {"0", "1", "-1", "1.5", "1/0", "1e999", "1e-999", "4294967296", "9223372036854775807",
                               "-9223372036854775808", "18446744073709551615", "99999999999999999999999"}));
}

void overwrite_with_binary_number(std::string& bytes, std::size_t at, Draws& draws) {
  const std::string number = one_of(draws, {"\0"sv, "\1", "\x7f", "\x80", "\xff", "\0\0\0\0"sv, "\xff\xff\xff\xff",
                                            "\xff\xff\xff\xff\x0f", "\xff\xff\xff\xff\xff\xff\xff\xff"});
  number.copy(bytes.data() + at, bytes.size() - at);
}

void move_line_to_end(std::string& bytes, std::size_t at) {
  const std::size_t begin = bytes.rfind('\n', at) + 1;  // 0 in the first line
  const std::size_t end = std::min(bytes.find('\n', begin), bytes.size() - 1) + 1;
  const std::string line = bytes.substr(begin, end - begin);
  bytes.erase(begin, line.size()).append(line);
}

void change_once(std::string& bytes, Draws& draws) {
  const std::size_t at = random_place(bytes, draws), length = 1 + draws.below(24);
  switch (draws.below(12)) {
    case 0:
      return bytes.resize(at);
    case 1:
      bytes.erase(at, length);
      return;
    case 2:
      bytes.insert(at, bytes.substr(random_place(bytes, draws), length));
      return;
    case 3:
      bytes.insert(at, piece_of_syntax(draws));
      return;
    case 4: {
      const std::string piece = piece_of_syntax(draws);
      for (int i = 0; i < 100; ++i) bytes.insert(at, piece);  // deeper than any limit of nesting
      return;
    }
    case 5:
      return move_line_to_end(bytes, at);
    case 6:
    case 7:
      return replace_digits(bytes, at, draws);
    case 8:
    case 9:
      return overwrite_with_binary_number(bytes, at, draws);
    default:
      bytes[at] = static_cast<char>(bytes[at] ^ (1 << draws.below(8)));
  }
}

}  // namespace

std::string mutated(std::string bytes, Draws& draws) {
  for (auto left = draws.below(2) == 0 ? 1 : 2 + draws.below(2); left > 0 && !bytes.empty(); --left)
    change_once(bytes, draws);
  return bytes;
}

}  // namespace faultline::fuzz
