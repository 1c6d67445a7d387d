// hit_calls.hpp: the decoded calls at which faults began, and what became of them.
#pragma once
#include "explain/timeline/timeline.hpp"

namespace faultline::explain {

struct HitCall {
  enum class Fate : std::uint8_t {
    Unchanged,
    Held,      ///< the request left only after the fault
    NotSent,   ///< the callee never got the request
    Rejected,  ///< the same, and the caller got an injected error
    NotRead,   ///< the caller never got the response
  };
  const RunLog::Call* call = nullptr;
  Fate fate{};
  std::string sentence{};  ///< of the fault, with the request instead of its trigger's pattern
};

/// Returns the call that triggered the fault on this line of the plan, if a call did.
std::optional<HitCall> find_hit_call(const Run&, std::uint64_t line);

/// Returns the last call of a client between two times if its response is an error, and otherwise null.
const RunLog::Call* find_error_response(const RunLog&, ProcessId client, Time from, Time to);

}  // namespace faultline::explain
