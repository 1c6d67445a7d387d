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
  };
  std::optional<Message> latest{};
  bool begins_traceback = false;   ///< the last line did
  bool has_runtime_fault = false;  ///< Go has reported a nil pointer or the like, which is never deliberate

  /// `begins_write`: no other line precedes it in the same write.
  void see(std::string_view line, bool begins_write, Time now);
  /// `status` is as wait4 gives it.
  bool explains(int status, Time now) const;
};

}  // namespace faultline
