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
/// the next. A stack of Java or Node.js, and the version that Node.js writes at its end, stand for the error above
/// them.
struct LastWords {
  std::string words{};
  bool is_panic = false;
  std::string error{};  ///< the last line that names an exception

  /// Such as "TypeError: x is null", "Error [ERR_X]: y", or "Caused by: java.io.IOException".
  static bool names_exception(std::string_view line) {
    if (line.starts_with("Exception in thread ") || line.starts_with("Caused by: ")) return true;
    const std::string_view name = line.substr(0, line.find_first_of(": "));
    return name.ends_with("Error") || name.ends_with("Exception");
  }
  static bool follows_exception(std::string_view line) {
    const std::size_t indent = line.find_first_not_of(" \t");
    if (indent == 0 || indent == line.npos) return line.starts_with("Node.js v") || line.starts_with("(Use `node ");
    return line.substr(indent).starts_with("at ") || line.substr(indent).starts_with("... ");
  }
  void see_outside_panic(std::string_view line) {
    if (names_exception(line)) error = line;
    if (line.ends_with('^')) error.clear();  // Node.js points to the place of a new one
    if (!follows_exception(line)) words = line;
    else if (!error.empty()) words = error;
  }

  void see(std::string_view line) {
    if (!is_panic) see_outside_panic(line);
    else if (words.ends_with(':')) words.append(" ").append(line);
    is_panic = is_panic || line.starts_with("panic") || line.starts_with("fatal error") ||
               line.find("panicked at") != line.npos;
  }
  /// Such as: , after it wrote "out of memory"
  std::string clause() const { return words.empty() ? "" : ", after it wrote \"" + shortened(words) + "\""; }
};

}  // namespace faultline::nodes
