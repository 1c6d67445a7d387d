// machine_shell.hpp: runs shell commands on a machine whose run has ended.
//
// The machine's programs continue while a command runs, so that a client on localhost gets its responses, and stand
// still between commands. No packet leaves the machine.
#pragma once
#include "machines/computer/computer.hpp"
#include "run/console/console.hpp"

namespace faultline {

/// Runs `command`, or else each line of stdin, in the environment and directory of the machine's commands. Throws
/// std::runtime_error if the machine has no shell, or if a command does not end.
void run_shell(Computer&, const Scenario&, ProcessId, const std::string& command, const Console&);

}  // namespace faultline
