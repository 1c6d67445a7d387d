// types.hpp: process ids and simulated time, which every part of Faultline uses.
#pragma once
// Only the durations and time points of <chrono>. The rest brings <format>, which costs each file two seconds.
#include <bits/chrono.h>

#include <cstdint>

namespace faultline {

/// A process of the system, 0 to N-1.
enum class ProcessId : std::uint32_t {};

/// The id that means "no process", for example in a record that has no peer.
inline constexpr ProcessId nobody{0xffff'ffff};

constexpr std::uint32_t index(ProcessId p) { return static_cast<std::uint32_t>(p); }

/// A duration in simulated time: a signed number of nanoseconds, at most about 292 years.
using Duration = std::chrono::duration<std::int64_t, std::nano>;

/// The clock type of simulated time. It has no function now(), because code gets the time from its caller.
struct VirtualClock {
  using duration = Duration;
  using rep = Duration::rep;
  using period = Duration::period;
  using time_point = std::chrono::time_point<VirtualClock, Duration>;
  static constexpr bool is_steady = true;
};

/// A point in simulated time. A run starts at Time{}, which is 0 ns. The clock of a process shows a Time too, which may
/// differ from the time of the run.
using Time = VirtualClock::time_point;

}  // namespace faultline
