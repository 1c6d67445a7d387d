// blanks.hpp: trims the lines that programs write.
#pragma once
#include <algorithm>
#include <string_view>

namespace faultline {

inline std::string_view without_blanks_around(std::string_view text) {
  constexpr std::string_view blanks = " \t\r";
  text.remove_prefix(std::min(text.find_first_not_of(blanks), text.size()));
  return text.substr(0, text.find_last_not_of(blanks) + 1);
}

}  // namespace faultline
