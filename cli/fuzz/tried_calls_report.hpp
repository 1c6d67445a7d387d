// tried_calls_report.hpp: the part of a campaign's summary that shows which faults were injected at which calls.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "faults/summary/tried_calls.hpp"
#include "run/console/console.hpp"

namespace faultline::cli {

/// Prints nothing if the campaign has searched no calls.
void print_tried_calls(const TriedCalls&, const Console&);
/// For the last line of a campaign that took so long. Empty if each pair has had its turn.
std::string text_of_pairs_left(const TriedCalls&, double seconds);
/// Lists either the calls, or the connections and services.
nlohmann::ordered_json tried_calls_json(const TriedCalls&, bool of_services);

}  // namespace faultline::cli
