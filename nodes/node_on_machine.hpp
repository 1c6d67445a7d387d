// node_on_machine.hpp: runs a native program for Maelstrom on a machine, in simulated time.
//
// Its messages are lines of its standard input and output, as those of a WebAssembly program are. The machine has a
// disk, and reaches no other machine.
#pragma once
#include "nodes/running_program.hpp"
#include "sim/process/context.hpp"

namespace faultline {

/// The time of a process without the steps of its clock.
Time monotonic_time_of(const Context&);

}  // namespace faultline

namespace faultline::nodes {

/// Is it an executable file of Linux or a script with "#!", and does this command simulate such programs? A script in
/// Python is none if python.wasm lies beside it.
bool runs_on_machine(const std::string& file);
/// Why such a program cannot run. Nothing if it can.
std::optional<std::string> problem_on_machine(const std::string& file);
/// Has start_on_machine() started the program of this process?
bool is_on_machine(const Context&);

// These set NodeTimer::Wake themselves, so Reaction::wakes stays empty.
Reaction start_on_machine(Context&, const std::string& file, std::vector<std::string> arguments);
Reaction give_on_machine(Context&, std::string_view input);
Reaction wake_on_machine(Context&, Time timer);

}  // namespace faultline::nodes
