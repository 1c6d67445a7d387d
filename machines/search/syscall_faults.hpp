// syscall_faults.hpp: the faults of the systematic search at syscalls (faults/search/site_search.hpp).
//
// An error often does its damage only after later writes, and shows it only after a recovery. So the clients go on for
// a while, and then the power fails. That also restarts a server which has turned read-only, as an operator would.
#pragma once
#include "faults/search/feedback.hpp"
#include "machines/search/plan.hpp"
#include "machines/search/syscall_watch.hpp"

namespace faultline::patterns {

/// Chooses the visits and the faults that the plan allows.
FoundSite as_found_site(const MachinePlan&, const SiteName&, SeenSyscall);

/// Extends the run if the pair's faults would not fit. Call this before the episode begins.
void make_room_for_syscall_fault(MachinePlan&, const SitePair&);
void add_syscall_fault(MachinePlan&, const SitePair&);
/// Call this after an episode that has replaced the later faults of its parent, among which a power loss may have been.
void add_missing_stops_after_errors(MachinePlan&, std::size_t given_faults);

}  // namespace faultline::patterns
