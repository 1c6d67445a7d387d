// recorded_trace.hpp: makes a trace of the recordings of a run, without executing anything.
//
// A recording has what came to a process from outside. So the trace has the messages that reached another rank, the
// faults of the plan, and the crashes and restarts. It does not have what only the code of the protocol can tell:
// requests, indications, timers, stores, messages of a process to itself, messages that never arrived, and the cause of
// a Send. A message that reaches the rank of its receiver is dropped if its link is cut or the receiver is down. It
// waits while the receiver is paused. It has only a Send if it still waits when the run ends, or is due after the end.
// The number of a Send counts the known messages of its sender.
#pragma once
#include <span>

#include "sim/recording/recording.hpp"
#include "sim/trace/trace_file.hpp"

namespace faultline {

/// Takes the recordings of all ranks, in order. `Trace::missing` says what the result lacks. If a recording is damaged,
/// the result has the entries before the damage, and `Trace::problem` says so. The digest is that of the records of the
/// result, and not the digest of the replay.
Trace trace_of_recordings(std::span<const Recording>);

/// Gives `texts` to the trace, and lets its records point there. `texts` has the path and then the body of each record.
void keep_texts(Trace&, std::string texts);

}  // namespace faultline
