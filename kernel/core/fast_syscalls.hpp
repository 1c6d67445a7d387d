// fast_syscalls.hpp: in fast mode, frequent trivial syscalls need no ptrace stop.
//
// Only one thread runs, so nothing changes during its turn, and the results of some syscalls are known beforehand:
// gettid, getpid, CPU clocks, futex wakes, polling an idle epoll, and reading a drained socket. The supervisor writes
// them to shared memory, where patched call sites find them (ptrace/syscall_patch.hpp). Futex wakes take effect after
// the turn, which no other thread can notice.
//
// A program can overwrite that memory, so the supervisor reads only flags and a clamped count from it. The worst
// outcome is a spurious futex wakeup, a thread switch, or a turn that takes 100 us longer.
#pragma once
#include "kernel/core/kernel.hpp"

namespace faultline::kernel {

class FastSyscalls {
 public:
  explicit FastSyscalls(Kernel& kernel) : kernel_(kernel) {}

  /// Call this before a turn. After `calls_before_switch` wakes, polls and reads, the next one stops. So does a wake of
  /// a thread that `runs_first`.
  void prepare(const Thread&, std::int64_t calls_before_switch, bool (*runs_first)(const Thread&));
  struct Outcome {
    std::int64_t answered;
    bool switches;  ///< the turn has ended for a thread switch
  };
  /// Performs the futex wakes of that turn.
  Outcome finish(const Thread&);
  /// For a thread that has stopped at a syscall: notes its descriptor, and patches a call site that is used often.
  void learn(Thread&);

 private:
  Kernel& kernel_;
  std::vector<Address> waiters_;  // the trusted copy of PreparedResults::waiters
};

}  // namespace faultline::kernel
