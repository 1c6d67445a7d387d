// machine_entries.hpp: the part of a timeline that only machines have.
#pragma once
#include "explain/timeline/timeline.hpp"

namespace faultline::explain {

/// Adds disk losses, upgrades, stalls, the client operations that matter, and the last log lines before the focus.
void add_machine_entries(const Run&, Timeline&);

}  // namespace faultline::explain
