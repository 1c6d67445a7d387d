// run_tables.hpp: the CSV files of one run: its operations, and its time series.
#pragma once
#include <optional>
#include <string>

#include "cli/run/run_arguments.hpp"
#include "run/console/console.hpp"
#include "run/single/run_scenario.hpp"

namespace faultline::cli {

/// A header, and a line for each operation, in the order of the due times. docs/guide/results.md has the columns.
std::string operations_csv(const Measurements&, const MachineNames&);

/// Writes the files of --series and --operations, if they are asked for; the run must then be measured. Warns of
/// requests that they lack. Returns a sentence if a file could not be written.
std::optional<std::string> write_run_tables(const RunArguments&, const RunResult&, const Console&);

}  // namespace faultline::cli
