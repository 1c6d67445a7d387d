// event_words.hpp: says at which event of a run a fault began or ended, or that its event did not come.
#pragma once
#include <string>
#include <vector>

#include "sim/engine/facts.hpp"
#include "sim/fault/fault.hpp"

namespace faultline::explain {

/// The event as it happened: "2ms after process 1 sends Vote to process 2".
std::string happened_in_words(const FaultTrigger&, ProcessId process, ProcessId peer);

/// The event that began a fault, such as " when process 2 becomes the leader"; empty if there is none.
std::string trigger_in_run(const Fault&, const FaultReport&);
/// "until process 2 becomes the leader"; empty if no event has ended the fault.
std::string ending_in_run(const Fault&, const FaultReport&);

/// When a fault began. For a fault without an event this is the time of the plan, although a rank may be a little late.
inline Time beginning_of(const Fault& fault, const FaultReport& report) {
  return fault.when ? report.began_at.value_or(fault.at) : fault.at;
}

/// What became of the triggers of a fault: "began when ...", "ended when ...", "was to end when ..., but ...".
std::vector<std::string> triggers_in_words(const Fault&, const FaultReport&);

}  // namespace faultline::explain
