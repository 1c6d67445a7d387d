// page_sequence.hpp: the data of the HTML report's sequence diagram (web/sequence.js).
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "explain/timeline/run_log.hpp"
#include "run/single/run_scenario.hpp"

namespace faultline::explain {

/// Returns null unless decoded calls explain the run's first violation.
nlohmann::ordered_json sequence_json(const Scenario&, const RunResult&, const RunLog&);

}  // namespace faultline::explain
