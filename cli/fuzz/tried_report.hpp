// tried_report.hpp: says how much a campaign has tried (docs/guide/fuzzing.md).
#pragma once
#include <nlohmann/json.hpp>

#include "faults/summary/tried_summary.hpp"
#include "run/console/console.hpp"

namespace faultline::cli {

/// Prints one line of counts, and below it what no run has done. Long lists are cut.
void print_tried(const TriedSummary&, const Console&);
/// Has all of it.
nlohmann::ordered_json tried_json(const TriedSummary&);

}  // namespace faultline::cli
