// stored_run.hpp: reads a run that has taken place, from a trace file or from a folder of recordings. That needs
// neither the protocol of the run nor a scenario that this program accepts.
//
// Each reason in this file follows "because" in a sentence.
#pragma once
#include <functional>

#include "run/load/load_recordings.hpp"
#include "sim/recording/replay.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/trace/trace_file.hpp"

namespace faultline {

struct StoredRun {
  std::string path;
  Trace trace;  ///< `problem` says why it is damaged or cannot be read
  bool is_recorded = false;
  std::optional<std::string> why_no_replay{};  ///< of recordings, if it is known that a replay is impossible
};

/// Is it a trace, a folder of recordings, or a single recording?
bool is_stored_run(const std::string& path);

/// Loads the recordings of a folder, and gives them to `replay`. Returns the reason if that fails or finds a
/// divergence.
std::optional<std::string> try_replay(const std::string& folder,
                                      const std::function<std::optional<ReplayDivergence>(Recorded&)>& replay);

/// Executes nothing.
StoredRun read_stored_run(const std::string& path);

/// Returns the run with all its events, if it is of recordings and their replay is exact. Otherwise it returns the same
/// records, and `why_no_replay` has the reason if they are of recordings.
StoredRun completed_by_replay(StoredRun);

/// Sentences that say which events are missing, and why. Nothing if the trace has all events.
std::optional<std::string> note_on_missing_events(const StoredRun&);

std::string reason_of(const std::vector<Problem>& of_scenario);
std::string reason_of(const ReplayDivergence&, const std::string& folder);
std::string reason_of(const std::runtime_error& of_execution);

}  // namespace faultline
