// page_lanes.hpp: what the overview of a page shows: roles, faults, operations and regions.
#pragma once
#include <map>
#include <nlohmann/json_fwd.hpp>

#include "explain/timeline/faults.hpp"
#include "explain/timeline/run_log.hpp"
#include "run/single/run_scenario.hpp"

namespace faultline::explain {

/// The colour of each type of message. Most messages of a run are of few types, and these have colour 0. The most
/// frequent of the other types have the colours 1 to 4.
std::vector<int> colours_of_types(const RunLog&);
/// [process, from, to, what, term, phase]: what each process did over time. `what` is "leader", "follower", "phase" or
/// "down". Later lanes of a process are drawn over earlier ones.
nlohmann::ordered_json page_lanes(const Deployment&, const Measurements&, const RunLog&);
/// The faults as they took effect, each with the processes that it hit.
nlohmann::ordered_json page_bands(const std::map<std::uint64_t, ShownFault>&, const RunLog&, Time end);
/// [request, answer or -1, nanoseconds between the due time and the request, has it succeeded?]
nlohmann::ordered_json page_operations(const Measurements&, const RunLog&);
/// [name, processes]
nlohmann::ordered_json page_regions(const Scenario&);

}  // namespace faultline::explain
