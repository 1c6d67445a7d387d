// steering.hpp: steers a run by adding faults and requests to its scenario.
//
// Randomness is keyed, so the run stays the same until the first addition. Every steered state is therefore an ordinary
// scenario, and undo only removes the last addition. explain/html/web/steering.js turns clicks into additions.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "run/load/load.hpp"

namespace faultline::cli {

/// `additions` is a JSON list of faults and workload lines. The result has no expectation, because that was about
/// another run. Throws std::invalid_argument if the list is malformed.
std::string steered_text(const Loaded&, const std::string& additions, std::uint64_t seed);

/// A workload line without time and client for each request and command that a client can send.
nlohmann::ordered_json possible_requests(const Loaded&);

}  // namespace faultline::cli
