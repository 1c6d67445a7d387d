// generals.hpp: the rounds of the two algorithms for the Byzantine generals.
//
// The paper has one commander, and rounds that all generals begin together. Here each process may command once, at any
// time. Its order names the time at which the rounds begin, so the clocks must agree (Cristian, Aghili, Strong and
// Dolev, "Atomic Broadcast", 1985). The default order "retreat" of the paper means here that nothing is delivered.
#pragma once
#include "protocols/byzantine/ports.hpp"

namespace faultline::generals {

/// One execution of the algorithm. A commander that lies can begin several. The earliest one with a result counts.
struct Execution {
  Time start;
  ProcessId commander;
  auto operator<=>(const Execution&) const = default;

  Time end_of(std::size_t rounds, Duration round) const { return start + round * static_cast<std::int64_t>(rounds); }
  /// Is a message in time that has passed `hops` links? If so, it is also in time after one more link.
  bool is_in_time(Time now, std::size_t hops, Duration round) const {
    const Duration limit = round * static_cast<std::int64_t>(hops);
    return now - limit < start && start < now + limit;
  }
};

/// A timer: the last round of an execution is over.
struct LastRoundEnds {
  Execution execution;
};

inline constexpr char about_round[] =
    "The length of a round. It must be longer than the delay of any message plus the difference between two clocks.";

}  // namespace faultline::generals
