// injector.hpp: makes a stopped thread execute syscalls, and then puts it into a recorded state.
//
// Tracee::run() consumes the syscall that a thread is stopped at, which the simulation would notice. An Injector
// restores the kind of stop too, so the thread's Tracee remains valid. All functions throw std::runtime_error.
#pragma once
#include <cstddef>

#include "kernel/ptrace/tracee.hpp"
#include "kernel/vdso/layout.hpp"

namespace faultline::kernel {

/// Throws with `errno` if the result of a C library function is negative.
void require_of_host(long result, const char* function);

/// The part of a thread's state that an injection changes.
struct StopState {
  explicit StopState(const Tracee&);

  user_regs_struct registers{};
  SignalSet mask = 0;
  bool is_seccomp_stop;
};

class Injector {
 public:
  /// Memory for the arguments and results of syscalls. It is unused between two turns.
  static constexpr Address scratch = SharedLayout::address + offsetof(SharedLayout, scratch);

  /// Blocks the signals of a stopped thread, whose process must contain the stub (stub.hpp).
  explicit Injector(pid_t thread);
  /// Takes over a process that park() has left.
  static Injector seize(pid_t process);

  Tracee tracee() const { return Tracee(id_); }  ///< for its id and its memory
  long try_call(long number, const Arguments&);  ///< returns a negative error number if the syscall fails
  std::uint64_t call(long number, const Arguments&);
  Address put_string(const std::string&) const;  ///< into `scratch`
  Injector clone(std::uint64_t flags);           ///< returns the new thread or process
  void restore(const StopState&);
  /// Detaches from a single-threaded process, so that a child of this one can seize it. The process waits for the lock
  /// on its store and then exits, so it cannot outlive the supervisor that holds this lock.
  void park();

 private:
  user_regs_struct registers_for(Address code, long number = 0, const Arguments& = {}) const;
  long run_to_stop(user_regs_struct);
  void leave_seccomp_stop();

  pid_t id_;
  user_regs_struct initial_{};
  bool is_seccomp_stop_ = false;  // at the stub
};

}  // namespace faultline::kernel
