// shrink_plan.hpp: how scenarios of machines are shrunk. Machines with commands stay, because they name each other.
//
// A run takes seconds, so the plan is ordered by what helps the reader: fewer faults, a shorter run, fewer requests.
// Further rounds, which mostly shorten times, end when their rejected candidates have used up a budget.
#pragma once
#include "faults/shrinking/driver.hpp"

namespace faultline::shrinking {

ShrinkPlan machine_plan();

/// Reduces the clients and keys of random workloads, and ends their requests early.
void reduce_random_requests(ShrinkDriver&);
/// Writes out the requests of workloads and removes them, along with the clients and keys that become unused.
void reduce_written_requests(ShrinkDriver&);

/// The time that must remain between the last fault and the final-read phase. It is 0 unless a system that is merely
/// slow would fail in the same way.
Duration required_recovery_time(const ObservedFailure& original);

}  // namespace faultline::shrinking
