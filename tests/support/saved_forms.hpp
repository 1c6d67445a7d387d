// saved_forms.hpp: the bytes that editors and shells make of one text.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/characters.hpp"

namespace faultline::testing {

inline std::string with_line_ends(std::string_view text, std::string_view end) {
  std::string changed;
  for (const char c : text) {
    if (c == '\n') changed += end;
    else changed += c;
  }
  return changed;
}

inline std::string as_utf16(std::string_view text, bool is_big_endian) {
  std::string bytes;
  const auto put = [&](char32_t unit) {
    bytes += static_cast<char>(is_big_endian ? unit >> 8 : unit & 0xff);
    bytes += static_cast<char>(is_big_endian ? unit & 0xff : unit >> 8);
  };
  while (const auto character = first_character(text)) {
    if (character->code < 0x10000) {
      put(character->code);
    } else {
      put(0xd800 + ((character->code - 0x10000) >> 10));
      put(0xdc00 + (character->code & 0x3ff));
    }
    text.remove_prefix(character->size);
  }
  return bytes;
}

struct SavedForm {
  std::string name, bytes;
};

/// Each end of lines in each encoding, with and without a byte order mark. `text` is UTF-8 with LF.
inline std::vector<SavedForm> saved_forms(std::string_view text) {
  std::vector<SavedForm> forms;
  for (const SavedForm& end : {SavedForm{"LF", "\n"}, SavedForm{"CRLF", "\r\n"}, SavedForm{"CR", "\r"}})
    for (const SavedForm& mark : {SavedForm{"", ""}, SavedForm{", with a mark", "\xef\xbb\xbf"}}) {
      const std::string utf8 = mark.bytes + with_line_ends(text, end.bytes), name = end.name + mark.name;
      forms.push_back({"UTF-8, " + name, utf8});
      forms.push_back({"UTF-16LE, " + name, as_utf16(utf8, false)});
      forms.push_back({"UTF-16BE, " + name, as_utf16(utf8, true)});
    }
  return forms;
}

}  // namespace faultline::testing
