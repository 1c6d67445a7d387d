// layout.hpp: the memory that the supervisor shares with all processes of a machine. It has the same address in each.
#pragma once
#include <cstdint>

namespace faultline::nodes::os {

struct SharedLayout {
  // ThreadSanitizer rejects mappings outside its application ranges, the highest of which begins at 0x7e80'0000'0000.
  static constexpr std::uint64_t vdso_address = 0x7e90'0000'0000, vdso_size = 8192;  ///< a private copy of clock.cpp
  static constexpr std::uint64_t address = vdso_address + vdso_size;
  /// After so many reads of the clock a thread makes a call, so that others get a turn.
  static constexpr std::int64_t clock_reads_in_turn = 100;
  static constexpr std::int64_t cost_of_clock_read = 50;  ///< in nanoseconds, so that a loop on the clock ends

  std::int64_t monotonic, wall;         ///< what these clocks showed at the beginning of the turn
  std::int64_t clock_reads;             ///< in this turn
  std::int64_t free_clock_reads;        ///< a later read of this turn is a call; at most `clock_reads_in_turn`
  alignas(4096) char scratch[4 << 20];  ///< for Tracer::copy_to_scratch()
};

}  // namespace faultline::nodes::os
