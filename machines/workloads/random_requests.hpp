// random_requests.hpp: draws the requests of a workload. Each has random numbers of its own, so it stays the same if
// the run has fewer requests or clients.
#pragma once
#include "machines/workloads/workload_plan.hpp"

namespace faultline::workloads {

/// The last value that a client has read or written at each key, as JSON text. For a log, the next offset to poll.
using SeenValues = std::map<std::string, std::string>;

struct RandomRequest {
  Duration think{};           ///< before it
  std::uint32_t skipped = 0;  ///< the client first moves on by so many servers
  WireOperation operation{};
};

/// Request `i` of the client, counted from 0. Only the arguments of a cas and a poll depend on `seen`, and only the
/// window of MachineWorkload::active_keys depends on `now`.
RandomRequest draw_request(const WorkloadPlan&, std::uint64_t i, const SeenValues& seen, Time now);
/// The same request at time 0.
RandomRequest draw_request(const WorkloadPlan&, std::uint64_t i, const SeenValues& seen);

/// Request `i` with this function and key. A cas expects the value last seen, and a transaction reads and appends.
WireOperation operation_on_key(const WorkloadPlan&, std::uint64_t i, const SeenValues& seen,
                               const std::string& function, std::uint64_t key);

/// The number of final reads that the client sends to each server, if no client makes a request after that time.
/// Active keys soon become too many for one client, so the clients of a group divide them.
std::uint32_t count_final_reads(const WorkloadPlan&, Time last_request);
/// Final read `i` of `count`, counted from 0. The newest active keys come first, because nobody wrote during the boot.
WireOperation final_read(const WorkloadPlan&, std::uint32_t i, std::uint32_t count);

/// Call this for each operation that has succeeded, with WireAnswer::result.
void remember_value(SeenValues&, const WireOperation&, const std::string& result);

}  // namespace faultline::workloads
