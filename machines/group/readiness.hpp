// readiness.hpp: which groups of machines are ready, and whether a machine may start ("ready" and "after").
#pragma once
#include <chrono>
#include <optional>

#include "sim/core/types.hpp"

namespace faultline {

class Context;

/// A machine that waits asks may_start() again after so long.
inline constexpr Duration between_looks_at_readiness = std::chrono::milliseconds(10);

/// Has each machine been ready once, of all groups for which the machine of this step waits? `awaited` keeps the first
/// machine that was not ready at the last call, or `nobody`. Each change is reported as MachineReport::Waits.
bool may_start(Context&, std::optional<ProcessId>& awaited);

/// The machine of this step is ready from now on. A workload calls this when it has made all its requests.
void note_machine_ready(const Context&);

}  // namespace faultline
