// last_words.hpp: the line of its log that most likely says why a program has ended.
#pragma once
#include <string>

#include "sim/core/safe_text.hpp"

namespace faultline::nodes {

/// At most 200 bytes of a text that a program has written.
inline std::string shortened(std::string_view text) {
  constexpr std::size_t most = 200;
  return std::string(cut_at_character(text, most)) + (text.size() > most ? "..." : "");
}

/// It keeps the line of a panic, or else the last one. Rust writes the place of a panic in one line, and its text in
/// the next.
struct LastWords {
  std::string words{};
  bool is_panic = false;

  void see(std::string_view line) {
    if (!is_panic) words = line;
    else if (words.ends_with(':')) words.append(" ").append(line);
    is_panic = is_panic || line.starts_with("panic") || line.starts_with("fatal error") ||
               line.find("panicked at") != line.npos;
  }
  /// Such as: , after it wrote "out of memory"
  std::string clause() const { return words.empty() ? "" : ", after it wrote \"" + shortened(words) + "\""; }
};

}  // namespace faultline::nodes
