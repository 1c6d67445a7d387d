// clients_report.hpp: what reports say of the operations and the messages of clients, and of their latencies.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "check/measure/measurements.hpp"
#include "run/console/console.hpp"
#include "run/trace/machine_words.hpp"

namespace faultline::explain {

/// Prints a table with a row for each kind of operation, and one for each region if several regions have clients.
void print_operations(const Measurements&, const MachineNames&, const Console&);
/// Prints how long the messages of clients took, and how many have not arrived. Prints nothing if there were none.
void print_deliveries(const Measurements&, const Console&);
/// Adds "operations" to the report, and "regions", "deliveries" and "unmeasured" if the run has them.
void add_clients_json(const Measurements&, nlohmann::ordered_json& report);

}  // namespace faultline::explain
