// interrupt.hpp: lets a command finish its report after Ctrl-C.
#pragma once
#include <atomic>

namespace faultline {

/// While an Interrupt exists, the first SIGINT or SIGTERM sets asked(). The second one kills the process.
class Interrupt {
 public:
  Interrupt();
  ~Interrupt();
  Interrupt(const Interrupt&) = delete;
  static const std::atomic<bool>& asked();
  static bool exists();
  static void ask();  ///< as if there was a signal; a handler of signals may call it
};

}  // namespace faultline
