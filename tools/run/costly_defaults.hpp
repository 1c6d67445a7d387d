// costly_defaults.hpp: finds parameters whose defaults dominate a latency, because they make a slow disk work.
//
// Some defaults are small so that short runs reach rare code, such as the number of entries between two snapshots. That
// costs nothing while stores take no time. If they do, the run is repeated with another value for each number that the
// scenario leaves at its default.
#pragma once
#include <string>
#include <vector>

#include "tools/run/run_scenario.hpp"

namespace faultline::tools {

/// Returns a sentence for each default without which there are fewer stores, and p50, p90 or p99 of the latency is at
/// most two thirds. The result must be that of the scenario, and measured. Stops early if `stop` becomes true.
std::vector<std::string> find_costly_defaults(const Scenario&, const Deployment&, const RunResult&,
                                              const std::atomic<bool>* stop);

}  // namespace faultline::tools
