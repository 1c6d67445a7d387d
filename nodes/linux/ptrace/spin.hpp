// spin.hpp: takes the CPU from a thread that spins without system calls, and needs no performance counter for it.
//
// The watchdog stops a thread at an instruction that depends on real time. But a thread that waits for another one goes
// round a cycle of states, because no other thread runs. If single steps show such a cycle, the thread is moved to the
// smallest state of the cycle. That state is the same in each run. A loop that counts its rounds has no cycle.
#pragma once
#include "nodes/linux/ptrace/tracee.hpp"

namespace faultline::nodes::os {

struct Spin {
  bool is_cycle = false;
  std::optional<Stop> stop{};           ///< a step led to this stop, and the caller must handle it
  Address lowest_address = UINT64_MAX;  ///< of the instructions that the steps reached
};

/// For a thread that the watchdog has stopped. If it is in a cycle, it ends up in the smallest state of the cycle.
Spin find_cycle(Tracee&, int most_steps);
/// For a thread that was in a cycle before other threads ran: is it still?
Spin follow_cycle(Tracee&);

}  // namespace faultline::nodes::os
