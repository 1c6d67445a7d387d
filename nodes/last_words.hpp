// last_words.hpp: the line of its log that most likely says why a program has ended.
//
// The last line rarely does, because stack frames and shutdown messages follow the cause. So LastWords keeps the most
// severe of the recent lines, and the latest among equals. The quote only explains a crash and never affects a verdict.
#pragma once
#include <cstdint>
#include <string>

#include "sim/core/safe_text.hpp"

namespace faultline::nodes {

/// At most 200 bytes of a text that a program has written.
inline std::string shortened(std::string_view text) {
  constexpr std::size_t most = 200;
  return std::string(cut_at_character(text, most)) + (text.size() > most ? "..." : "");
}

struct LastWords {
  std::string words{};
  bool is_panic = false;                              ///< `words` is a panic or sanitizer report
  std::string error{};                                ///< the last recent exception or failed assertion
  std::string logged_error{};                         ///< the last recent line with the log level ERROR or above
  std::uint32_t error_age = 0, logged_error_age = 0;  ///< in lines, without stack frames
  bool is_in_traceback = false;                       ///< Python names the exception after its stack
  std::string later{};   ///< the last line after `words`, which is the cause if the program survived that error
  std::string frames{};  ///< the stack of `error` or of a panic without libraries, which tells equal messages apart

  /// Such as "TypeError: x is null", "Caused by: java.io.IOException", or "a.c:3: main: Assertion `x' failed."
  static bool names_exception(std::string_view line);
  /// Is the line a stack frame of Java or Node.js, or what Node.js prints after its stack?
  static bool follows_exception(std::string_view line);
  void see_outside_panic(std::string_view line);
  void add_frame(std::string_view line);

  void see(std::string_view line);
  /// Such as: , after it wrote "out of memory"
  std::string clause() const;
};

}  // namespace faultline::nodes
