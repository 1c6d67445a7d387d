// spared.hpp: keeps random crashes away from the processes that a model spares (CustomModel::spared).
#pragma once
#include "faults/fault_model.hpp"

namespace faultline {

bool is_spared_by_model(ProcessId, const GenerateOptions&);

/// The processes that random crashes may hit if these are spared. Services and client machines are not among them.
std::vector<ProcessId> processes_that_may_crash(const Scenario&, const std::vector<ProcessId>& spared);

/// Changes the crashes of the scenario so that none hits a spared process, but not those that `given` has too. A crash
/// at an event waits for the event at another process. A crash of a role, such as the leader, gets a named process.
Scenario without_crashes_of(const std::vector<ProcessId>& spared, Scenario, const std::vector<Fault>& given);

/// May `smaller` replace `before`? It must have the spared processes, and no more crashes that may hit them.
bool still_spares(const std::vector<ProcessId>& spared, const Scenario& before, const Scenario& smaller);

}  // namespace faultline
