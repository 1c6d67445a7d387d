// evidence_entries.hpp: how the programs of machines reacted to the faults: their calls, log lines and signals.
#pragma once
#include "explain/timeline/timeline.hpp"

namespace faultline::explain {

/// Call this last, because it refers to the faults, stalls and operations in the timeline.
void add_evidence(const Run&, Timeline&);

/// All calls, log lines and stalls. Repetitions of an earlier kind of log line have no weight.
Timeline list_machine_steps(const Run&);

}  // namespace faultline::explain
