// matrix.hpp: the assumption matrix. For every algorithm and every assumption that it needs, it has the properties that
// should break without the assumption, and those that random scenarios break.
#pragma once
#include <atomic>
#include <set>

#include "faults/generate/generate.hpp"
#include "faults/theory.hpp"

namespace faultline {

/// The properties of an algorithm that did not hold on a run.
struct BrokenProperties {
  std::set<std::string> violated;  ///< safety properties, unless a checker is wrong
  std::set<std::string> missed;    ///< liveness properties that demand something that did not happen
};
/// Runs and judges random_scenario(algorithm, seed, without).
BrokenProperties broken_without(const Algorithm&, Assumption without, std::uint64_t seed);

/// One algorithm without one assumption.
struct MatrixCell {
  const Algorithm* algorithm = nullptr;
  Assumption without{};
  Prediction predicted;
  std::map<std::string, std::uint64_t> broken, missed;  ///< the first seed that shows it, by check
  std::uint64_t seeds = 0;                              ///< the number of seeds that were tried

  /// Were all predicted properties broken, and no others but rare ones?
  bool is_explained() const;
};

/// Tries the seeds from 1 to `seeds` if no property is predicted to break. Otherwise it tries seeds until all predicted
/// properties were broken, but at most 20 times as many seeds. It stops when `stop` becomes true.
MatrixCell matrix_cell(const Algorithm&, Assumption without, std::uint64_t seeds, const std::atomic<bool>& stop);

}  // namespace faultline
