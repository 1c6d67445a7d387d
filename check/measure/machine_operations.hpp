// machine_operations.hpp: the operations in the history of a run of machines, as those of other runs are measured.
#pragma once
#include "check/check.hpp"
#include "check/measure/measurements.hpp"

namespace faultline {

struct OperationsOfMachines {
  std::vector<std::string> kinds{};  ///< the functions, such as "read"
  std::vector<ClientOperation> operations{};
};

/// A "fail" counts as Refused, because it mostly says that no server could be reached, and so must not end an outage.
/// Only an answer such as that of a cas that did not match counts as Failed.
OperationsOfMachines operations_of_machines(const ClientHistory&, const MachineHistory&);

}  // namespace faultline
