// stack_event.hpp: a thread of a Linux binary is at a place whose stack may explain a failure.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "sim/core/types.hpp"

namespace faultline {

struct StackFrame {
  std::string function{};  ///< empty without a symbol
  std::string file{};      ///< of the source; empty without debug information
  std::uint32_t line = 0;
  std::string binary{};      ///< the name of the program or library
  std::uint64_t offset = 0;  ///< of the instruction in that file
};

/// The thread stalls, is held at a syscall for a fault, or gets a signal that means a bug.
struct StackEvent {
  std::string program;
  int signal = 0;  ///< 0: the next note of the machine describes the event
  /// The innermost frame comes first. Valid only during the notification. The result depends on the host's libraries,
  /// so it must not enter the trace.
  std::function<std::vector<StackFrame>()> unwind{};
  ProcessId process{};
  Time at{};
};

}  // namespace faultline
