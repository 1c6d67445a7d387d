// smaller_machines.hpp: single changes that make a scenario of machines smaller.
#pragma once
#include <functional>

#include "faults/shrinking/scenario_parts.hpp"

namespace faultline::smaller_machines {

/// The end of a run whose finale begins at about this time, and not earlier.
Time end_for_finale(Time finale);

/// Removes one machine of a group with a workload, and its written requests. A group without machines goes too.
void remove_client(Scenario&, std::size_t group, std::uint32_t client);

/// Lets no client make more random requests than the busiest one of its group had made by that time.
void stop_requests_at(Scenario&, const RealCourse&, Time);
/// Replaces random requests by those of the run, and "finish_from" by an end with the same final-read phase.
void write_requests_out(Scenario&, const RealCourse&);
/// Removes the written requests for which `stays` is false. It also gets their number, counted over all groups. A fault
/// that counts events then counts fewer of them.
void keep_requests(Scenario&, const RealCourse&,
                   const std::function<bool(const MachineWorkload::Request&, std::size_t)>& stays);
/// Gives the keys of written requests the first names, so that the final reads need no others.
void remove_unused_keys(Scenario&);

}  // namespace faultline::smaller_machines
