// costly_defaults.hpp: finds parameters whose defaults dominate a latency, by runs with other values.
//
// Some numbers are small so that short runs reach rare code, such as the entries between two snapshots. They are tried
// only if stores take time. A time-out or a period is tried only if a latency of the run is half as long or longer. So
// most runs need no further run, and all further runs together have a limit of events.
#pragma once
#include <string>
#include <vector>

#include "run/single/run_scenario.hpp"

namespace faultline {

/// Returns a sentence for each default without which p50, p90 or p99 of the latency is much shorter. The result must be
/// that of the scenario, and measured. Stops early if `stop` becomes true.
std::vector<std::string> find_costly_defaults(const Scenario&, const Deployment&, const RunResult&,
                                              const std::atomic<bool>* stop);

}  // namespace faultline
