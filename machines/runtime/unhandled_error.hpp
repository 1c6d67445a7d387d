// unhandled_error.hpp: tells an exit by an unhandled exception or a panic from a deliberate one.
//
// Both have a nonzero exit code, so only the message of the language's runtime tells them apart. A stack trace alone
// does not count, because programs also log the errors that they handle.
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/core/types.hpp"

namespace faultline {

struct UnhandledErrorWatch {
  static constexpr std::int32_t any_exit_code = -1;  ///< after the error of a thread other than the main one
  struct Message {
    std::int32_t exit_code;  ///< that follows it
    Time at;
    std::uint32_t later_lines = 0;
    bool is_bug = false;  ///< as each fatal error of Go's runtime is
  };
  std::optional<Message> latest{};
  bool begins_traceback = false;  ///< the last line did
  std::optional<Time> bug_at{};   ///< of the last line that named a programming error, such as a null pointer
  bool ends_with_bug = false;     ///< only stack frames have followed that line
  bool is_in_handler = false;     ///< Python is printing an exception that the handler of another one has raised

  /// `begins_write`: no other line precedes it in the same write.
  void see(std::string_view line, bool begins_write, Time now);
  /// `status` is as wait4 gives it.
  bool explains(int status, Time now) const;
  /// Is this end the result of a programming error, which is never deliberate?
  bool shows_bug(int status, Time now) const;
};

}  // namespace faultline
