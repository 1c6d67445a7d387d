// spin.hpp: takes the CPU from a thread that spins without system calls, and needs no performance counter for it.
//
// The watchdog stops a thread at an instruction that depends on real time. But a thread that waits for another one goes
// round a cycle of states, because no other thread runs. If single steps show such a cycle, the thread is moved to the
// smallest state of the cycle. That state is the same in each run. A loop that counts its rounds has no cycle.
#pragma once
#include "kernel/ptrace/tracee.hpp"

namespace faultline::kernel {

struct Spin {
  bool is_cycle = false;
  std::optional<Stop> stop{};           ///< a step led to this stop, and the caller must handle it
  Address lowest_address = UINT64_MAX;  ///< of the instructions that the steps reached
};

/// The search for a cycle during one turn. Single steps are slow, and most long turns are ordinary computations. So it
/// waits for much CPU time, and then ever longer, unless the thread is in code where a cycle was found before.
class SpinSearch {
 public:
  /// For a thread that the watchdog has stopped after `cpu_time` in this turn. If it is in a cycle, it ends up in the
  /// smallest state of the cycle. Returns nothing if no search is due.
  std::optional<Spin> run_if_due(Tracee&, Duration cpu_time);

 private:
  static constexpr Duration first_wait = 40ms;  // longer than nearly all turns of a booting JVM
  Duration due_ = first_wait;
  bool has_searched_ = false;
};

/// For a thread that was in a cycle before other threads ran: is it still?
Spin follow_cycle(Tracee&);

}  // namespace faultline::kernel
