// limits.hpp: limits on what is measured in a run, such as "< 200ms".
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "sim/core/types.hpp"

namespace faultline {

enum class Comparison : std::uint8_t { Equal, Below, AtMost, Above, AtLeast };

/// "<", "<=", ">", ">=", or nothing for Equal: as scenario files have it.
std::string_view name_of(Comparison);

template <class T> struct Limit {
  Comparison comparison = Comparison::Equal;
  T value{};
  bool operator==(const Limit&) const = default;
};

/// Splits "< 200ms" into the comparison and "200ms". Returns nothing if the text does not begin with a comparison.
std::optional<std::pair<Comparison, std::string_view>> split_limit(std::string_view text);

/// "< 200ms", "0"
std::string to_text(const Limit<Duration>&);
std::string to_text(const Limit<std::uint64_t>&);

/// The limits of a scenario. A run that misses one is not as expected.
struct Limits {
  static constexpr std::string_view quantiles[] = {"p50", "p90", "p99", "p99.9", "max"};
  static constexpr std::string_view results[] = {"succeeded", "failed", "refused", "unknown", "open"};

  std::map<std::string, std::map<std::string, Limit<Duration>>> latency;  ///< operation -> quantile -> limit
  std::optional<Limit<Duration>> outage;                                  ///< of the longest outage
  std::map<std::string, Limit<std::uint64_t>> operations;                 ///< result -> limit of their number
  std::optional<Limit<std::uint64_t>> wrong_suspicions{};  ///< of processes that were up, by failure detectors
  std::optional<Limit<Duration>> detection{};              ///< of the longest time until all had detected a crash
  std::optional<Limit<Duration>> downtime{};               ///< of the sum of the outages
  std::optional<Duration> downtime_above{};                ///< shorter outages are no downtime

  bool empty() const { return *this == Limits{}; }
  bool operator==(const Limits&) const = default;
};

}  // namespace faultline
