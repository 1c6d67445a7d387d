// verify.hpp: runs a scenario twice, and finds the first difference.
#pragma once
#include <atomic>
#include <optional>
#include <string>

#include "run/load/load.hpp"
#include "run/system/system_under_test.hpp"
#include "sim/engine/simulator.hpp"

namespace faultline {

/// The first difference of two runs with the same scenario and seed.
struct Divergence {
  std::uint64_t record = 0;              ///< the number of the first record that differs
  std::string a, b;                      ///< this record in each run, in words
  ProcessId process{};                   ///< the process whose state differs; nobody: no state differs
  std::string path;                      ///< a JSON pointer to the first difference in that state
  std::string state_a, state_b;          ///< the state in each run, as JSON
  std::string value_a, value_b;          ///< the values at the path, as JSON
  std::optional<CallDivergence> call{};  ///< if real programs differ, which they do before their records
};

/// Runs the scenario twice, side by side. Compares the digests after each event, and the states of all processes at the
/// end. Returns nothing if both runs are the same, or if `stop` became true before they differed.
/// `watcher` gets the records of the first run, unless it is null.
std::optional<Divergence> find_divergence(const Loaded&, std::uint64_t seed, const std::atomic<bool>& stop,
                                          Sink* watcher = nullptr);

}  // namespace faultline
