#include "cli/sweep/sweep_values.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

namespace faultline::cli {

std::span<const SweepRow> rows_of_combination(const std::vector<SweepRow>& rows, std::size_t combination) {
  const auto [first, last] = std::ranges::equal_range(rows, combination, {}, &SweepRow::combination);
  return {first, last};
}

ValueOverRuns value_over_runs(std::span<const SweepRow> rows, std::size_t value, Better better) {
  constexpr double none = std::numeric_limits<double>::quiet_NaN();
  const double worst = std::numeric_limits<double>::infinity() * (better == Better::Lower ? 1 : -1);
  ValueOverRuns all{.quartiles = {}, .min = none, .max = none};
  std::vector<double> numbers, with_bounds_as_worst;
  for (const SweepRow& row : rows) {
    const bool is_missing = !std::isfinite(row.values[value]);
    all.missing += is_missing;
    if (is_missing && better == Better::Neither) continue;
    const double number = is_missing ? worst : row.values[value];
    if (numbers.empty() || number < all.min) all.min = number;
    if (numbers.empty() || number > all.max) {
      all.max = number;
      all.seed_of_max = row.seed;
    }
    const bool is_bound = std::ranges::contains(row.lower_bounds, value);
    all.is_max_lower_bound = all.is_max_lower_bound || is_bound;
    numbers.push_back(number);
    with_bounds_as_worst.push_back(is_bound ? worst : number);
  }
  all.quartiles = quartiles_of(std::move(numbers));
  all.is_median_lower_bound = std::isfinite(all.quartiles.middle) &&
                              quartiles_of(std::move(with_bounds_as_worst)).middle != all.quartiles.middle;
  return all;
}

}  // namespace faultline::cli
