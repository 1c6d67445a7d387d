// Child processes for cases.
#pragma once
#include <sys/wait.h>

#include "tests/linux/cases/case.hpp"

namespace linux_cases {

template <class Body> int fork_child(const Body& body) {
  const int pid = fork();
  if (pid != 0) return pid;
  body();
  _exit(0);
}

inline int wait_status(int pid, int options = 0) {
  int status = 0;
  return waitpid(pid, &status, options) == pid ? status : -1;
}

/// Blocks the signal, so that await_signal() can take it.
inline sigset_t block_signal(int signal) {
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, signal);
  sigprocmask(SIG_BLOCK, &set, nullptr);
  return set;
}

/// Returns zeros if the signal does not arrive in time.
inline siginfo_t await_signal(int signal, long seconds = 10) {
  const sigset_t set = block_signal(signal);
  const timespec timeout{seconds, 0};
  siginfo_t info{};
  sigtimedwait(&set, &info, &timeout);
  return info;
}

}  // namespace linux_cases
