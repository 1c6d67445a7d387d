// summary.hpp: how a campaign counts and lists the faults of machines, for TargetDescription.
#pragma once
#include "faults/summary/tried_summary.hpp"

namespace faultline {

/// The page cache survives a kill but not a power loss, so kills count as a fault type of their own.
std::uint8_t classify_machine_fault(const Fault&);
/// Whether a fault of either type had an effect.
bool has_kill_or_crash(const TriedByRun&);

/// Also lists disk faults, which a campaign injects only on request.
void fit_machine_summary(const Scenario&, TriedSummary&);
void fit_job_summary(const Scenario&, TriedSummary&);

}  // namespace faultline
