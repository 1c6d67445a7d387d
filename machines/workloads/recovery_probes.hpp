// recovery_probes.hpp: the requests with which a workload finds out quickly whether the system has recovered.
//
// Random requests need seconds to try each function on each key. Probes do that in order and without think time, and
// the clients of a group divide the keys among them. A key is read before it is written, because the write would hide a
// loss. In the history, probes are ordinary requests.
#pragma once
#include "machines/workloads/random_requests.hpp"

namespace faultline::workloads {

struct RecoveryProbes {
  /// Starts over if the servers have been disturbed again. The argument is servers_settled_since().
  void follow(std::optional<Time> settled);
  bool have_succeeded(const WorkloadPlan&) const;
  /// False after many failures, so that a system that stays broken gets the usual workload.
  bool has_next(const WorkloadPlan&) const;
  /// Returns the next probe as request `i` of the client.
  WireOperation begin(const WorkloadPlan&, std::uint64_t i, const SeenValues&);
  /// Takes the response to any request.
  void see(const WorkloadPlan&, const WireOperation&, const WireAnswer&);

  std::optional<Time> since{};
  std::uint64_t succeeded = 0, failed = 0;
  bool is_open = false;
};

}  // namespace faultline::workloads
