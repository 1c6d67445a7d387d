// latest.hpp: a value of which only the last write survives.
//
// By default a write is later than all writes that its process has seen, because it takes a larger time (Lamport,
// 1978). Of two writes at the same time, that of the process with the larger id survives. So no clock is needed, and a
// process never loses a value to one that it has already replaced. With a physical clock it may (write_clock.hpp).
#pragma once
#include <tuple>

#include "protocols/crdt/write_clock.hpp"
#include "sim/core/types.hpp"

namespace faultline {

template <class T> struct Latest {
  std::uint64_t time = 0;
  ProcessId by{};
  T value{};

  /// Returns the same with a new value.
  Latest write(ProcessId self, const T& written) const { return {time + 1, self, written}; }
  /// The same with the time that the clock gives. Returns the old value if that time is not later.
  Latest write(ProcessId self, const T& written, const WriteClock& clock) const {
    Latest next = *this;
    next.merge({clock.after(time), self, written});
    return next;
  }
  void merge(const Latest& other) {
    if (std::tie(time, by) < std::tie(other.time, other.by)) *this = other;
  }
};

}  // namespace faultline
