// divergence.hpp: for how long the runs of two scenarios are identical.
//
// A running simulation can continue under another scenario (Simulator::amend) as long as no difference between the two
// has had an effect. copy_amendable() lists the fields that may differ, and each has a rule for its earliest effect.
// Any other difference counts from time 0, so a new field is safe until it gets a rule.
//
// The code that implements an amendable field must leave no trace of it before that time (no timer, draw or record),
// and must not keep a copy of it.
#pragma once
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// The two runs are identical before this time, which is Time::max() if only their names or expectations differ. It
/// assumes that no machine's clock is far ahead of the run; Simulator::can_amend() needs no such assumption.
Time divergence_time(const Scenario&, const Scenario&);

/// Copies the amendable fields. References to the groups of machines and to their workloads stay valid.
void copy_amendable(const Scenario& from, Scenario& to);

// ---- the parts of divergence_time(), for a simulation that knows how far it has come

/// Covers all but the functions below, which require this one to be later than 0. `is_waiting` marks the faults of
/// `running` whose triggers have not fired.
Time engine_divergence_time(const Scenario& running, const Scenario& other, const std::vector<bool>& is_waiting = {});

/// When the threads of a machine may stall differently, on the clock of that machine.
Time stall_divergence_time(const MachineGroup&, const MachineGroup&);

/// When the machines of a group may prepare differently for the final phase, which depends on `until` and on the
/// requests of all clients.
Time final_phase_divergence_time(const Scenario&, const Scenario&, std::size_t group);

/// How many initial requests a workload client has in common in both scenarios, or nothing if all are common.
std::optional<std::uint64_t> count_common_requests(const Scenario&, const Scenario&, std::size_t group,
                                                   std::uint32_t client);

}  // namespace faultline
