// scheduler.hpp: lets one thread run at a time. Threads change only at stops that are the same in each run.
#pragma once
#include "kernel/core/fast_syscalls.hpp"
#include "kernel/core/preemption.hpp"
#include "kernel/core/stalls.hpp"
#include "kernel/core/syscall_tap.hpp"
#include "kernel/ptrace/backtrace.hpp"

namespace faultline::kernel {

struct Turn;  // ptrace/tracer.hpp

using EventKind = MachineOutput::Event::Kind;

class Scheduler {
 public:
  explicit Scheduler(Kernel&);

  /// Runs threads and alarms until all wait, until there is output, or until `limit`. Returns when to call it again.
  std::optional<Time> run(Time limit);
  /// The seed chooses a thread after the current call.
  void end_turn() { current_ = nullptr; }
  /// With MachineSetup::stops_at_events, run() returns after the current call.
  void stop_at(EventKind, std::string text);
  /// Shows the stack of caller() to Machine::watch_stacks().
  void show_stack(int signal = 0);
  /// Call this before a thread is destroyed.
  void forget(const Thread&);
  /// The thread whose call runs, or whose wait is being checked. It may be null.
  Thread* caller() const { return caller_; }

  Backtracer& backtracer() { return backtracer_; }
  SyscallTap& tap() { return tap_; }

  std::vector<CallRecord>* records = nullptr;
  std::function<void(StackEvent)> watch_of_stacks;

 private:
  std::optional<Time> ring_alarms();
  bool can_run(Thread&);
  Thread* choose_thread();
  bool has_output() const;
  void give_turn(Thread&);
  Turn run_to_next_stop(Thread&);
  void make_call(Thread&);
  void make_call_with_stall(Thread&, Stalls::Stall);
  void preempt(Thread&);
  void pause(Thread&, Duration);  ///< outside a syscall, and as CPU time; a signal ends the pause
  void record(const Thread&, long number, long result, const std::string& text);

  Kernel& kernel_;
  Draws& order_;
  Stalls stalls_;
  Preemption preemption_;
  Backtracer backtracer_;
  FastSyscalls fast_syscalls_{kernel_};
  SyscallTap tap_{kernel_};
  Thread* current_ = nullptr;
  Thread* caller_ = nullptr;
  std::vector<Thread*> ready_;
};

}  // namespace faultline::kernel
