// measurements.hpp: what reports say of the measurements of a run.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "run/console/console.hpp"
#include "run/single/run_scenario.hpp"

namespace faultline::explain {

/// Prints operations with their latencies, outages and leaders. Prints nothing if there were none.
void print_measurements(const RunResult&, const Console&);
/// The same as a JSON object, with all values. The object is empty if the run was not measured.
nlohmann::ordered_json measurements_json(const RunResult&);

/// Sentences that say why clients were not answered. Examples: "blocked: 4 participants wait for process 0 since 1.2s",
/// "no leader lasted longer than 80ms: ...".
std::vector<std::string> explain_outage(const RunResult&);
/// For each blocked property, who waits: "4 participants wait for process 0 since 1.22 s".
std::vector<std::string> explain_blocking(const RunResult&);

/// The messages of one kind that all processes sent. A message inside a message of a link counts, and not the link's.
struct MessageSum {
  std::string message;
  std::uint64_t sent = 0, bytes = 0;
};
/// The most frequent messages first.
std::vector<MessageSum> sum_by_message(const std::vector<Traffic>&);

/// "512 bytes", "1.23 MB"
std::string bytes_text(std::uint64_t bytes);

}  // namespace faultline::explain
