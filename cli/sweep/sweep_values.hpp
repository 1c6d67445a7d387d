// sweep_values.hpp: one value of a sweep over the runs of one combination, for the table, the plot and JSON.
#pragma once
#include <span>

#include "cli/sweep/plot.hpp"
#include "run/sweep/sweep.hpp"
#include "run/sweep/values.hpp"

namespace faultline::cli {

/// A run that lacks a value that ranks systems counts as the worst, so a number
/// here may be infinite. All are "not a number" if no run counts.
struct ValueOverRuns {
  Quartiles quartiles;
  double min = 0, max = 0;
  std::uint64_t seed_of_max = 0;  ///< the lowest one
  std::uint64_t missing = 0;      ///< runs without the value
  bool is_median_lower_bound = false, is_max_lower_bound = false;
};

/// The rows of one combination. All rows must be sorted by combination and seed.
std::span<const SweepRow> rows_of_combination(const std::vector<SweepRow>&, std::size_t combination);
/// `value` is a place in SweepRow::values.
ValueOverRuns value_over_runs(std::span<const SweepRow>, std::size_t value, Better);

}  // namespace faultline::cli
