// judge_limits.hpp: compares what was measured in a run with the limits of its scenario.
#pragma once
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "check/measure/measurements.hpp"
#include "sim/process/deployment.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// One limit and what was measured.
struct LimitFinding {
  std::string name;      ///< "latency.Put.p99", "outage", "unknown": its place in `expect`
  std::string limit;     ///< "< 200ms"
  std::string measured;  ///< "213.847ms"; or why there is no such number
  bool holds = false;
  /// How far the number is beyond its limit, in nanoseconds or operations. Negative if there is room left, and the
  /// greatest possible number if nothing was measured.
  std::int64_t excess = 0;
  std::uint64_t operations = 0;  ///< how many operations the number comes from
  /// How badly the run tests an upper limit of a latency: the probability that so many answers meet the limit although
  /// the system just misses it. For p99, this is a system that takes longer than the limit for 1 % of its answers.
  std::optional<double> false_pass{};

  /// "outage is 1204.5ms, expected was < 1s"
  std::string sentence() const;
  /// Says that the limit holds, but that there were too few answers to be sure. Empty if they were enough.
  std::string doubt() const;
};

/// Judges all limits. A limit on something that did not happen is missed: without a Put there is no latency of Puts.
/// An operation without an answer counts with the time that its client has waited. `never_made` counts the requests
/// that were due and still waited behind an earlier one at the end.
std::vector<LimitFinding> judge_limits(const Limits&, const Measurements&, std::uint64_t never_made = 0);

/// The names of the operations that the clients of the scenario make, such as "Put". The deployment must fit it.
std::set<std::string> operation_names(const Scenario&, const Deployment&);

}  // namespace faultline
