// standby.hpp: a copy of this process that goes on in its place if it crashes.
//
// The copy is a fork that sleeps. So the work costs nothing more, and a debugger sees the crash where it happens. The
// process that has crashed only waits for its copy, and ends with the same exit code.
//
// _exit(), _Exit() and SIGKILL let no other code run. So standby.cpp defines _exit(), _Exit(), kill() and raise() for
// the whole program. Outside of a Standby and a WatchedCommand, they do what those of the C library do.
#pragma once
#include <sys/types.h>

#include <csignal>
#include <vector>

namespace faultline {

/// Sets the handlers of signals, as each Standby does. They print a sentence for a crash that no copy takes over. A
/// command calls it before it loads a scenario, because that calls the checkers, and because the engine for WebAssembly
/// passes a crash on to the handlers that were there before its own.
void catch_crashes();

/// While it lives, the program cannot end itself with exit(), _exit() or the like and an exit code of its choice. If
/// no Standby takes over, it prints a sentence and ends with own_failure.
class WatchedCommand {
 public:
  WatchedCommand();
  ~WatchedCommand();
  WatchedCommand(const WatchedCommand&) = delete;
};

/// Is this the process of a WatchedCommand, and has it no Standby yet?
bool can_start_standby();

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
  /// Returns at once, and a second time in the copy if this process crashes or ends itself while the Standby lives.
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

}  // namespace faultline
