// tracee.hpp: one real thread under ptrace. It is always stopped, except inside the functions of this class.
#pragma once
#include <sys/types.h>
#include <sys/user.h>

#include <csignal>

#include "nodes/linux/basics.hpp"

namespace faultline::nodes::os {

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

class Tracee {
 public:
  /// The thread must be traced.
  explicit Tracee(pid_t id) : id_(id) {}
  /// Takes over the thread that a call of clone by `parent` has made.
  static Tracee adopt(pid_t id, const Tracee& parent);

  pid_t id() const { return id_; }
  user_regs_struct registers{};  ///< changes take effect when the thread goes on

  // ---- running
  Stop resume(int signal = 0);
  Stop step();  ///< one instruction
  void wait_for_end() const;

  // ---- at a stop of the kind Call
  Arguments arguments() const;
  /// Lets the real kernel run this call in place of the one that the thread wanted, and returns its result. It can be
  /// used several times at one stop, and after an execve that succeeded.
  long run(long number, const Arguments&);
  void answer(long result);
  void repeat_call(long number);  ///< the thread makes the call again, after its signal handler

  // ---- memory. These throw Errno{EFAULT}
  std::string read(Address, std::size_t size) const;
  std::string read_text(Address) const;
  void write(Address, std::string_view bytes) const;
  template <class T> T get(Address address) const {
    T value;
    read(address, sizeof value).copy(reinterpret_cast<char*>(&value), sizeof value);
    return value;
  }
  template <class T> void put(Address address, const T& value) const { write(address, bytes_of(value)); }

  // ---- signals
  std::uint64_t signal_mask() const;
  void set_signal_mask(std::uint64_t) const;
  siginfo_t signal_info() const;
  void set_signal_info(const siginfo_t&) const;

  std::string vector_registers() const;
  std::string proc(const std::string& name) const { return "/proc/" + std::to_string(id_) + "/" + name; }

 private:
  pid_t id_;
};

}  // namespace faultline::nodes::os
