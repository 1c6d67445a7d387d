// early_finish.hpp: ends a run of machines as soon as it has recovered and been read ("finish_from").
//
// Each machine publishes its FinishProgress. From Scenario::finish_from on, and without any trace before, clients and
// machines with final commands poll for these steps:
//
// 1. The servers have settled: no fault is active or pending, and each server is ready and hears its peers again.
// 2. Every client has been served since. A workload probes each key with each function (recovery_probes.hpp), and a
//    program shows it in its history (program_witness.hpp) or by exiting. A program without final commands must exit,
//    because it may check its work at its own end. Then the final-read phase begins.
// 3. All final reads and final commands are complete. Then the run ends.
//
// Without step 2 the phase begins at its usual time, and without step 3 the run lasts until Scenario::until.
//
// No observation proves that every replica or background job has caught up. Instead of waiting for the worst case, the
// finish is optimistic: a violation that more time might cure is inconclusive (check/machines/premature.hpp), and a
// campaign repeats such a run in full.
#pragma once
#include "sim/engine/equipment.hpp"

namespace faultline {

/// Short against the tail of a run, which takes a few hundred milliseconds.
inline constexpr Duration finish_poll_interval = std::chrono::milliseconds(20);

/// Whether the run has reached Scenario::finish_from, and can still end early.
bool may_finish_early(const EquipmentOfRun&);

/// The time after which a client's successes show the recovery. Nothing before the servers have settled.
std::optional<Time> servers_settled_since(const EquipmentOfRun&);

/// When the last workload made its last request. Nothing while one still makes requests.
std::optional<Time> workloads_ended_at(const EquipmentOfRun&);

/// Begins the final-read phase or ends the run, if that is due. `self` is the polling machine.
void poll_early_finish(EquipmentOfRun&, ProcessId self);

}  // namespace faultline
