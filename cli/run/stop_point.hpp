// stop_point.hpp: `run --stop-at`, except for what only machines can do there.
#pragma once
#include "cli/run/run_arguments.hpp"
#include "run/console/console.hpp"
#include "run/single/run_scenario.hpp"

namespace faultline::cli {

/// Sets the time and record of a step or record, which takes a run. With --gdb and outside a debugger, it then replaces
/// this program by gdb, which runs the same command. Throws Misuse.
void locate_stop(MachineOptions&, const Loaded&, std::uint64_t seed);

/// Makes the run print all states at the stop, and then end or trap. The result must outlive the run.
std::shared_ptr<void> stop_actors(const RunArguments&, const Loaded&, const Console&, ScenarioRunOptions&);

}  // namespace faultline::cli
