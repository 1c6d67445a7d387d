// adapter_protocol.hpp: the JSON lines between Faultline and a client adapter (docs/reference/adapters.md).
#pragma once
#include "machines/workloads/wire_format.hpp"
#include "sim/scenario/machines/workload_servers.hpp"

namespace faultline::workloads {

std::string adapter_request(const WireOperation&, const WorkloadServer&, Duration timeout);

struct AdapterGreeting {
  bool routes = false;  ///< its library chooses the server
};
/// Returns nothing unless the line says that the adapter is ready.
std::optional<AdapterGreeting> read_adapter_greeting(std::string_view line);

/// Returns Ok, Failed or Unknown. Throws std::invalid_argument, whose text says what was expected, if the line is no
/// response to this operation. A value of the wrong type must not reach the checker, which would blame the server.
WireAnswer read_adapter_response(MachineWorkload::Kind, const WireOperation&, std::string_view line);

/// The same lines over TCP, for an adapter that a server runs. A line that is no response throws MachineCannotStart.
std::shared_ptr<const WireFormat> make_adapter_format(const MachineWorkload&);

}  // namespace faultline::workloads
