// supervisor.hpp: what a thread of Faultline needs as long as it has machines: a watchdog, and one CPU.
//
// A stop is several times cheaper if the traced thread runs on the CPU of its tracer. Children inherit this CPU.
#pragma once
#include <sched.h>
#include <sys/types.h>

#include <ctime>
#include <memory>

namespace faultline::kernel {

class Supervisor {
 public:
  /// All machines of a thread share it. Throws std::runtime_error.
  static std::shared_ptr<Supervisor> of_this_thread();
  explicit Supervisor(const cpu_set_t& allowed);
  ~Supervisor();
  Supervisor(const Supervisor&) = delete;
  Supervisor& operator=(const Supervisor&) = delete;

  /// Between these two, a tick of the watchdog interrupts a waiting system call every 5 ms. They can be nested.
  void begin_work();
  void end_work();
  /// Lets other supervisors count this CPU as free. The thread stays on it.
  void release_cpu() const;

 private:
  void take_cpu();

  pid_t process_;
  cpu_set_t allowed_;
  int cpu_lock_ = -1;
  timer_t timer_{};
  bool was_blocked_ = false;
  int depth_ = 0;
};

}  // namespace faultline::kernel
