// readiness.hpp: which groups of machines are ready, and whether a machine may start ("ready" and "after").
#pragma once
#include <chrono>
#include <string>

#include "sim/core/types.hpp"

namespace faultline {

class Context;

/// A machine that waits asks may_start() again after so long.
inline constexpr Duration between_looks_at_readiness = std::chrono::milliseconds(10);

/// Has each machine been ready once, of all groups for which the machine of this step waits?
bool may_start(const Context&);

/// What it still waits for, such as: db1 to log "ready to serve". It is empty if may_start().
std::string what_machine_awaits(const Context&);

/// The machine of this step is ready from now on. A workload calls this when it has made all its requests.
void note_machine_ready(const Context&);

}  // namespace faultline
