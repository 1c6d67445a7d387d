// machine_inputs.hpp: looks for the programs and the prepared files of machines on the host. It starts no program.
#pragma once
#include <string>
#include <variant>
#include <vector>

#include "run/load/load.hpp"

namespace faultline {

/// Finds the programs, prepared files and variables that the machines need and that are missing.
std::vector<Problem> find_missing_inputs(const Loaded&);

/// The same as load(), but the problems of find_missing_inputs() count too.
std::variant<Loaded, std::vector<Problem>> load_with_inputs(const std::string& file,
                                                            const std::vector<std::string>& sets = {});

/// The same as load_with_inputs(), but this computer need not be able to run machines.
std::variant<Loaded, std::vector<Problem>> load_without_running(const std::string& file,
                                                                const std::vector<std::string>& sets);

/// Do the machines differ from those in the scenario's file? They are no sandbox, so `serve` refuses that.
bool changes_machines(const Loaded& asked);

}  // namespace faultline
