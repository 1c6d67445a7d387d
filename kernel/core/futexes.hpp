// futexes.hpp: the queues in which threads wait for a word of memory.
#pragma once
#include "kernel/core/kernel.hpp"

namespace faultline::kernel {

/// The threads that wait for this word of the thread's memory, in the order of their arrival.
std::vector<Thread*> futex_waiters(Kernel&, const Thread&, Address, bool is_private, std::uint32_t bits = ~0U);
/// Wakes `most` of them, and at least one, as Linux does. Returns how many.
int wake_futex(Kernel&, const Thread&, Address, bool is_private, int most, std::uint32_t bits = ~0U);

// ---- at the end of a thread
/// Marks the robust mutexes that it holds, and wakes a waiter of each.
void release_robust_futexes(Kernel&, const Thread&);
/// Tells those who join it.
void clear_thread_id(Kernel&, const Thread&);

}  // namespace faultline::kernel
