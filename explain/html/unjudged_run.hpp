// unjudged_run.hpp: what a page shows of a stored run that is not executed again. All of it follows from the records.
#pragma once
#include <map>

#include "explain/html/story/page_story.hpp"
#include "explain/timeline/faults.hpp"
#include "run/single/stored_run.hpp"

namespace faultline::explain {

/// It has no verdicts, no leaders and no states of processes, because these need the code of the protocol.
struct UnjudgedRun {
  std::string name, system;  ///< such as "first" and "5 processes of EagerReliableBroadcast"
  TraceHeader header;
  std::uint64_t digest = 0;
  Processes processes;
  RunLog log;
  Measurements measured;  ///< only the end, and the operations of clients if this program has their port
  std::map<std::uint64_t, ShownFault> faults;  ///< those that began, by their line in the plan
  Story story;
  std::string missing;     ///< sentences that say what is missing, and why
  bool has_causes = true;  ///< false: an event without a cause may have had one
  MachineNames machines{};
};

/// The trace must have a record. `why` says why the run is not executed again, and follows "because" in a sentence.
UnjudgedRun make_unjudged_run(const StoredRun&, const std::string& why);

}  // namespace faultline::explain
