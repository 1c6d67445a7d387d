// check_triggers.hpp: finds the triggers of a plan that mean nothing, and those that ranks cannot follow.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace faultline {

struct TriggerProblem {
  std::size_t line = 0;           ///< of the plan
  std::vector<std::string> keys;  ///< the place inside the line, such as "when", "after"
  std::string message;
  std::string pointer() const;  ///< such as "/faults/2/when/after"
};

/// Returns the mistakes in `when`, `until` and `name`, and in targets that refer to an event. If the scenario has the
/// schedule of a run on ranks, this includes check_triggers_on_ranks(). It does not check the names of types.
std::vector<TriggerProblem> check_triggers(const Scenario&);

/// A rank sees only its own events, and does not tell them to other ranks. So all events of a line must be those of one
/// named process, and the fault must act only there. Returns a problem for each other line with a trigger.
std::vector<TriggerProblem> check_triggers_on_ranks(const Scenario&);

/// The only process at which the fault acts, if that is known before the run. A fault of messages acts at their sender.
std::optional<ProcessId> find_only_site(const Scenario&, const Fault&);

}  // namespace faultline
