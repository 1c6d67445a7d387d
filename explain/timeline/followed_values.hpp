// followed_values.hpp: selects the calls and log lines that explain a failing line, such as "order 7 was paid twice".
//
// Each call and log line is scored by the ids and rare words that it shares with the failing line, and by its relation
// to the faults: it is the call that a fault hit, one next to it, or another call of the same kind. Repeated polling is
// collapsed first, and whatever concerns only other ids is dropped. The best ones are kept. This is a heuristic about
// text, so it suggests a cause and proves none.
#pragma once
#include "explain/timeline/hit_calls.hpp"

namespace faultline::explain {

/// A call or a log line.
struct FollowedStep {
  const RunLog::Call* call = nullptr;  ///< null for a log line
  std::size_t event = 0;
  Time at{};  ///< of a call: when it left, or when it returned if only its response has an id
  ProcessId process{};
  std::string text{};                   ///< the request or the log line
  std::string response{};               ///< with "..." in place of other ids
  std::size_t times = 1;                ///< how many identical ones it stands for
  std::optional<HitCall::Fate> fate{};  ///< set if a fault hit the call
};

struct FollowedValues {
  std::vector<std::string> ids;     ///< of the failing line; it may have none
  std::vector<FollowedStep> steps;  ///< at most `room`, the most relevant first
  Time end{};                       ///< of the failure; later responses do not count
};

/// The run must have a focus. Returns nothing if its violation has no evident relation to a decoded call.
std::optional<FollowedValues> follow_values(const Run&, std::size_t room);

}  // namespace faultline::explain
