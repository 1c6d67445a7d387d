// seed_latencies.hpp: the latencies of many runs. They do not depend on the order of the runs, and their memory has a
// bound.
#pragma once
#include <map>
#include <optional>
#include <string>

#include "check/measure/waits.hpp"

namespace faultline {

/// One percentile of one operation, such as p99 of Put, in many runs.
struct PercentileOverSeeds {
  /// Stands for a run in which no such operation was answered. That is worse than any time.
  static constexpr Duration never = Duration::max();
  struct Runs {
    std::uint64_t exact = 0, lower_bounds = 0;
  };
  std::map<Duration, Runs> runs{};  ///< by their time, rounded to three digits
  Duration worst = Duration::min();
  std::uint64_t seed_of_worst = 0;  ///< the lowest one

  /// Of an even number of runs, the mean of the two in the middle. Nothing if one of them had no answer.
  std::optional<Percentile> median() const;
  /// Nothing if a run had no answer.
  std::optional<Percentile> maximum() const;
};

struct OperationOverSeeds {
  std::uint64_t answered = 0, unanswered = 0;                ///< operations of all runs
  std::map<std::string, PercentileOverSeeds> percentiles{};  ///< by the names in Limits::quantiles
};

struct SeedLatencies {
  std::map<std::string, OperationOverSeeds> operations{};  ///< a run counts only for the operations that it has
  std::string unmeasured{};                                ///< Measurements::unmeasured of one of the runs
};

SeedLatencies latencies_of_run(const Measurements&, std::uint64_t seed);
void add_seed_latencies(const SeedLatencies& part, SeedLatencies& all);

}  // namespace faultline
