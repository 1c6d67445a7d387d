// operations.hpp: the operations of clients and their linearization, for explain/html/web/operations.js.
#pragma once
#include "check/check.hpp"
#include "explain/timeline/machine_operations.hpp"

namespace faultline::explain {

/// Returns JSON: a sentence, and the operations in the order that explains their answers. If there is no such order, it
/// has the shortest beginning of the history that has none. Returns "null" for transactions and for an empty history.
std::string linearization_json(const ClientHistory&);
/// The same for the history of machines. Each operation also has the names of its client and its
/// server, and its event. If the model does not ask for an order, the operations are listed as they began.
std::string operations_of_machines_json(const ClientHistory&, const MachineHistory&, const MachineOperations&);

}  // namespace faultline::explain
