// machines_report.hpp: the parts of a report that are about machines and real programs.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "run/console/console.hpp"
#include "run/single/run_scenario.hpp"

namespace faultline {

/// Such as "4 machines (etcd0 to etcd2, client)".
std::string machines_text(const Scenario&);
/// Prints the state of each command, whether all servers had ended, the absent calls, and the last lines before each
/// failure. Prints nothing without real programs.
void print_machines(const RunResult&, const Console&);
/// Names the arguments of failed commands that are files beside the scenario, but not in the folder of their machine.
void print_hints_at_here(const Scenario&, const RunResult&, const Console&);
/// Warns on the error stream if this computer differs from the one that has saved the scenario.
void warn_of_changed_host(const Scenario&, const Console&);

/// Adds "machines", "gaps", "absent_calls", "servers_ended_ns" and the names of leaders, if the run has them.
void add_machines_json(const RunResult&, nlohmann::ordered_json& report);
/// Adds "host_changes", if the scenario has the key "host".
void add_host_changes_json(const Scenario&, nlohmann::ordered_json& report);

/// A sentence if the scenario has machines, and they cannot have the value with this name. Otherwise "".
std::string why_machines_lack(const Scenario&, const std::string& name);

/// Prints docs/reference/syscalls.md, from the table of the simulated kernel.
void print_syscalls_page(std::ostream&);

}  // namespace faultline
