// The ports of mutual exclusion: among all processes, or between the neighbours on a ring.
#pragma once
#include <set>

#include "sim/process/process.hpp"

namespace faultline {

/// After the request `Enter`, a process enters the critical section, and later leaves it, which completes the request.
/// A process that crashes has left. The property labels are ours.
struct MutualExclusion {
  struct Enter {};
  struct Entered {};
  struct Left {};
  using Requests = types<Enter>;
  using Indications = types<Entered, Left>;
  using Answers = types<Left>;
  static constexpr Usage usage = Usage::Sequential;
  static constexpr std::string_view source = "Lamport, CACM 1978";
  static constexpr std::string_view summary =
      "One process at a time is in its critical section, and each gets its turn.";
  static constexpr std::string_view by_default = "RicartAgrawala";
  static constexpr Property properties[] = {
      {"ME1", "ME-EXCL", PropertyKind::Safety, "No two processes are in the critical section at the same time."},
      {"ME2", "ME-NOSTARVE", PropertyKind::Liveness, "Every correct process that asks enters, and leaves again."}};
};

/// Each process is a philosopher. After the request `Hungry` it begins to eat (`Eating`), and later ends its meal
/// (`Thinking`), which completes the request. A philosopher that crashes stops eating. The property labels are ours.
struct DiningPhilosophers {
  struct Hungry {};
  struct Eating {};
  struct Thinking {};
  using Requests = types<Hungry>;
  using Indications = types<Eating, Thinking>;
  using Answers = types<Thinking>;
  static constexpr Usage usage = Usage::Sequential;
  static constexpr std::string_view source = "Dijkstra, Hierarchical Ordering of Sequential Processes, 1971";
  static constexpr std::string_view summary =
      "The processes form a ring. Every hungry process eats, but never at the same time as a neighbour.";
  static constexpr std::string_view by_default = "ChandyMisra";
  static constexpr Property properties[] = {
      {"DP1", "DP-EXCL", PropertyKind::Safety, "No two neighbours eat at the same time."},
      {"DP2", "DP-NOSTARVE", PropertyKind::Liveness, "Every hungry correct process eats, and ends its meal."}};

  /// Returns the neighbours of `p` on a ring of `n` processes: two, or fewer if `n` is below 3.
  static std::set<ProcessId> neighbours(ProcessId p, std::uint32_t n) {
    std::set<ProcessId> both{ProcessId{(index(p) + 1) % n}, ProcessId{(index(p) + n - 1) % n}};
    both.erase(p);
    return both;
  }
};

}  // namespace faultline
