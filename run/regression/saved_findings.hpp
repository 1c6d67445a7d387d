// saved_findings.hpp: relates the findings of a run to the violation that a saved failure expects.
#pragma once
#include <string>

#include "run/single/run_scenario.hpp"

namespace faultline {

/// Has the run left it open whether a violation that the file names is still there?
bool leaves_open(const Expect& saved, const Finding&);

std::string name_with_module(const Finding&);

/// A schedule names messages by their numbers. If a change has shifted these, the schedule may delay a heartbeat for
/// too long. So a new violation in an inner module may be that of the schedule, and not of the protocol.
bool may_be_of_schedule(const Scenario&, const Finding&);
std::string why_schedule_is_suspect(const Finding&);

/// The violation that counts most. Null if there is none.
const Finding* find_violation(const Scenario&, const RunResult&);

/// Did a property fail after an unsupported syscall?
bool has_excused_violation(const RunResult&);

/// Does the protocol assume a bound on delays that the run has exceeded?
bool lacks_needed_synchrony(const Loaded&, const RunResult&);

}  // namespace faultline
