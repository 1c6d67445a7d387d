// workload_events.hpp: the lines of the history that a workload makes. An invocation has all that a written
// request needs: with the time of its note, it makes the same request again.
#pragma once
#include "machines/workloads/wire_format.hpp"
#include "sim/core/json.hpp"

namespace faultline::workloads {

struct WorkloadEvent {
  std::uint32_t process = 0;
  std::string_view type{};  ///< "invoke", "ok", "fail" or "info"
  WireOperation operation{};
  std::string node{};  ///< the machine of the server, if it is known
  bool is_final = false;
  std::string error{};
};

std::string history_line_of(const WorkloadEvent&);

/// The JSON text of an argument or of its part. Throws std::logic_error for an object or a fraction.
std::string text_of_argument(const json::Value&);

}  // namespace faultline::workloads
