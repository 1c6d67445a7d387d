// tracee.hpp: one real thread under ptrace. It is always stopped, except inside the functions of this class.
#pragma once
#include <sys/types.h>
#include <sys/user.h>

#include <csignal>
#include <memory>
#include <vector>

#include "kernel/ptrace/signal_action.hpp"

namespace faultline::kernel {

class FunctionTraps;  // coverage/function_traps.hpp

constexpr std::uint64_t resume_flag = 0x1'0000;  ///< in eflags: the next instruction ignores its breakpoint

/// Why a thread has stopped.
struct Stop {
  enum class Kind : std::uint8_t {
    Call,      ///< it wants to make a system call
    Signal,    ///< it is about to get a signal
    Watchdog,  ///< it has run for long. This is the only stop that depends on real time
    CallEdge,  ///< the real kernel begins or ends a call
    Event,     ///< the real kernel is inside clone or execve
    Ended,
  };
  Kind kind;
  int signal = 0;
};

/// The searches of a thread for one kind of loop, since execve (timed_loop.hpp).
struct LoopSearches {
  int found = 0, futile = 0;

  bool note(bool has_found) {
    ++(has_found ? found : futile);
    return has_found;
  }
};

class Tracee {
 public:
  /// The thread must be traced.
  explicit Tracee(pid_t id) : id_(id) {}
  /// Takes over a new thread, and waits for its first stop.
  static Tracee at_first_stop(pid_t id);
  /// Takes over the thread that a call of clone by `parent` has made.
  static Tracee adopt(pid_t id, const Tracee& parent);

  /// From now on, this object stands for a copy of its thread. Returns false if the breakpoints cannot be set there.
  bool continue_as(pid_t copy);

  pid_t id() const { return id_; }
  bool has_ended() const { return has_ended_; }
  bool is_before_call() const { return is_before_call_; }
  user_regs_struct registers{};  ///< changes take effect when the thread goes on
  Address stack_at_exec = 0;

  // ---- running
  Stop resume(int signal = 0);  ///< the watchdog stops it after 5 to 10 ms
  Stop step();                  ///< one instruction
  void wait_for_end() const;    ///< the first thread of a process ends after all others
  /// Leaves the thread stopped, and traces it no longer. A call that it wants to make does not run.
  void detach();
  bool is_spinning = false;                    ///< its last turn ended in a cycle (spin.hpp)
  std::uint64_t calls_with_trapped_cpuid = 0;  ///< that are left (instructions.hpp)
  LoopSearches pause_searches{}, count_searches{};

  /// Sets up to four hardware breakpoints, which raise SIGTRAP. Returns false if the host cannot.
  bool set_breakpoints(const std::vector<Address>&);
  const std::vector<Address>& breakpoints() const { return breakpoints_; }
  bool is_at_breakpoint() const;
  std::shared_ptr<FunctionTraps> traps;  ///< null unless coverage is measured

  // ---- at a stop of the kind Call
  std::uint64_t filter_data() const;  ///< SECCOMP_RET_DATA of the rule that stopped it
  Arguments arguments() const;
  /// Lets the real kernel run this call in place of the one that the thread wanted, and returns its result. It can be
  /// used several times at one stop, and at the other kinds of stop. Pending signals stay pending, and only execve
  /// changes `registers`. Returns -ESRCH if the thread has ended.
  long run(long number, const Arguments&);
  void answer(long result);
  void repeat_call(long number);  ///< the thread makes the call again, after its signal handler

  // ---- memory. These throw Errno{EFAULT}
  std::string read(Address, std::size_t size) const;
  std::string read_with_traps(Address, std::size_t size) const;
  std::string read_text(Address) const;
  void write(Address, std::string_view bytes) const;
  template <class T> T get(Address address) const {
    T value{};
    read(address, sizeof value).copy(reinterpret_cast<char*>(&value), sizeof value);
    return value;
  }
  template <class T> void put(Address address, const T& value) const { write(address, bytes_of(value)); }
  /// Writes whole words, also where the program cannot. Returns false if that fails.
  bool write_code(Address, std::string_view bytes) const;

  // ---- signals
  std::uint64_t signal_mask() const;
  void set_signal_mask(std::uint64_t) const;
  /// Blocks or unblocks SIGTRAP around single steps. Unlike set_signal_mask(), it does not affect undo_fault().
  void block_trap(bool blocks) const;
  bool has_real_handler(int signal) const;  ///< only for the signals below 32
  siginfo_t signal_info() const;
  void set_signal_info(const siginfo_t&) const;

  /// At a stop with SIGSEGV for an instruction that the tracer answers. If the program had blocked or ignored this
  /// signal, the kernel has unblocked it and removed its handler. This undoes both. It may overwrite 32 bytes at
  /// `spare`.
  void undo_fault(Address spare);

  std::string vector_registers() const;
  std::string proc(const std::string& name) const { return "/proc/" + std::to_string(id_) + "/" + name; }

 private:
  Stop go(int request, int signal = 0, int watchdog_ticks = 0);
  Stop wait(int watchdog_ticks);
  /// At a stop with SIGTRAP. Returns false unless the thread has hit one of `traps`, and can now enter its function.
  bool remove_hit_trap();
  pid_t wait_for_status(int& status, int watchdog_ticks);
  void set_arguments(const Arguments&);
  long finish_call();
  long make_new_call(long number, const Arguments&);

  pid_t id_;
  user_regs_struct real_registers_{};  ///< as the kernel has them
  Address call_instruction_ = 0;       ///< that led to this stop, or 0
  std::vector<Address> breakpoints_;   ///< Linux clears them in execve, and a child inherits none
  bool is_before_call_ = false;        ///< the filter has stopped it, and the call has not run
  bool is_interrupted_ = false;        ///< by the watchdog, in this turn
  bool has_ended_ = false;
  bool is_reaped_ = false;
  bool is_detached_ = false;
  mutable bool blocks_faults_ = false;  ///< as far as calls tell, because rt_sigreturn does not stop
  std::shared_ptr<SignalAction> fault_action_ = std::make_shared<SignalAction>();  ///< for SIGSEGV; threads share it
  std::uint64_t clone_flags_ = 0;                                                  ///< of the last clone that it ran
  std::uint64_t held_in_clone_ = 0;  ///< signals that were blocked only for that call
};

}  // namespace faultline::kernel
