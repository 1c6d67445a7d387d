// layout.hpp: the memory that the supervisor shares with all processes of a machine. It has the same address in each.
#pragma once
#include <cstdint>

namespace faultline::kernel {

/// What the running thread may learn without a stop (kernel/fast_syscalls.hpp).
struct PreparedResults {
  static constexpr int most_waiters = 256;
  static constexpr std::uint64_t woken = 2, needs_stop = 1;  ///< flags in the aligned address of a waiter
  static constexpr std::int64_t no_descriptor = -1;

  std::int64_t tid;  ///< 0: nothing is prepared
  std::int64_t pid;
  std::int64_t calls_before_switch;  ///< negative after the call that has stopped because none was left
  std::int64_t idle_epoll, drained_socket;
  std::int64_t thread_cpu_time, process_cpu_time;
  std::int64_t waiter_count;
  std::uint64_t saved_registers[2];
  std::int64_t answered;                ///< in this turn
  std::uint64_t waiters[most_waiters];  ///< the private futex of each waiting thread
};

struct SharedLayout {
  // ThreadSanitizer rejects mappings outside its application ranges, the highest of which begins at 0x7e80'0000'0000.
  static constexpr std::uint64_t vdso_address = 0x7e90'0000'0000, vdso_size = 8192;  ///< a private copy of clock.cpp
  static constexpr std::uint64_t address = vdso_address + vdso_size;
  /// After so many reads of the clock a thread makes a call, so that others get a turn.
  static constexpr std::int64_t clock_reads_in_turn = 100;
  static constexpr std::int64_t cost_of_clock_read = 50;  ///< in nanoseconds, so that a loop on the clock ends
  /// From the beginning of the vDSO's clock_gettime to the end of its syscall instruction.
  static constexpr std::uint64_t size_of_clock_read = 99;

  std::int64_t monotonic, wall;    ///< what these clocks showed at the beginning of the turn
  std::int64_t clock_reads;        ///< in this turn
  std::int32_t free_clock_reads;   ///< a later read of this turn is a call; at most `clock_reads_in_turn`
  std::int32_t reads_before_stop;  ///< the same for the vDSO, but lower before a search (ptrace/timed_loop.hpp)
  PreparedResults prepared;
  alignas(4096) char scratch[4 << 20];  ///< for Tracer::copy_to_scratch()
};

}  // namespace faultline::kernel
