// open_results.hpp: why a run of Linux binaries is inconclusive, for the operations of TargetDescription.
#pragma once
#include "faults/workers/trial.hpp"

namespace faultline {

/// A machine has no handlers of the user. So if one of them throws, the programs are not to blame.
std::optional<OpenResult> why_machines_are_unfinished(const JudgedRun&, const TrialOptions&);
/// Commands can exit or never start, so the absence of a violation proves nothing by itself.
std::optional<OpenResult> why_machines_are_undecided(const JudgedRun&, const TrialOptions&);
OpenResult why_machines_are_idle(const JudgedRun&, const TrialOptions&);

/// Maelstrom nodes are checked like actors, unless they cannot start or the simulator lacks something.
std::optional<OpenResult> why_nodes_are_unfinished(const JudgedRun&, const TrialOptions&);
std::optional<OpenResult> why_nodes_are_undecided(const JudgedRun&, const TrialOptions&);

}  // namespace faultline
