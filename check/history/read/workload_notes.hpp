// workload_notes.hpp: what shrinking reads from the events that the clients of machines leave in a trace.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "sim/scenario/machine_group.hpp"

namespace faultline::history {

struct WorkloadNote {
  bool is_success = false;
  /// Of an invocation that is no final read. It has no time and no client.
  std::optional<MachineWorkload::Request> request{};
};
/// A note that is no event gives neither a success nor a request.
WorkloadNote read_workload_note(std::string_view note);

/// "k0", "k1", ...
inline std::string name_of_workload_key(std::uint64_t index) { return "k" + std::to_string(index); }

}  // namespace faultline::history
