// standby.hpp: a copy of this process that goes on in its place if it crashes.
//
// The copy is a fork that sleeps. So the work costs nothing more, and a debugger sees the crash where it happens. The
// process that has crashed only waits for its copy, and ends with the same exit code.
#pragma once
#include <sys/types.h>

#include <csignal>
#include <vector>

namespace faultline::tools {

/// Sets the handlers of signals, as each Standby does. They print a sentence for a crash that no copy takes over. A
/// command calls it before it loads a scenario, because that calls the checkers, and because the engine for WebAssembly
/// passes a crash on to the handlers that were there before its own.
void catch_crashes();

/// Lets a Standby notice a stack overflow or a call of exit() in this thread, as long as it lives.
class WatchedThread {
 public:
  WatchedThread();
  ~WatchedThread();
  WatchedThread(const WatchedThread&) = delete;

 private:
  std::vector<char> stack_;  // for the handler of signals; empty if the thread had one
};

class Standby {
 public:
  /// Returns at once, and a second time in the copy if this process crashes or calls exit() while the Standby lives.
  /// No other thread may run, and the standard streams must be flushed. A signal that has another handler, such as that
  /// of a sanitizer, is left to it. There is no copy if the system refuses a process.
  Standby();
  ~Standby();
  Standby(const Standby&) = delete;

  /// Is this the copy?
  bool has_taken_over() const { return has_taken_over_; }

 private:
  WatchedThread thread_;
  bool has_taken_over_ = false;
};

}  // namespace faultline::tools
