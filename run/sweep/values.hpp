// values.hpp: a run as numbers, for tables of many runs.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "run/single/run_scenario.hpp"

namespace faultline {

/// Which of two numbers is that of the better system. A value that ranks systems never gets better with a longer fault
/// or a dead service. If a run lacks such a value, that is worse than any number.
enum class Better : std::uint8_t {
  Lower,
  Higher,
  Neither,  ///< it counts costs or events, of which a dead system has few
};

struct RunValue {
  std::string name;  ///< such as "latency_p99"; for a column of a table
  std::string unit;  ///< such as "ms"; empty for a number of things
  double value = 0;  ///< not a number if the run has no such value
  std::string text;  ///< explains it to users
  Better better = Better::Neither;
  bool is_lower_bound = false;  ///< the true value is greater, because something had not arrived at the end
};
/// "latency_p99_ms"
std::string column_name(const RunValue&);

/// The parts of a name such as "latency.Put.p99", which is the place of a limit in `expect`.
struct LatencyName {
  std::string operation, quantile;
};
/// Returns nothing if the name has another form.
std::optional<LatencyName> latency_named(std::string_view name);

/// Splits "hops.p99" into a metric that a known protocol defines and its quantile, which is empty for the mean.
std::optional<std::pair<std::string, std::string>> protocol_metric_named(std::string_view name);

/// Returns the values of the run, the most interesting ones first. All runs have the same names in the same order. The
/// last values say how many messages of the types `messages` were sent. A type has its name with or without that of its
/// algorithm, such as "Rumour". In the place of a type, `messages` may have a name for the two functions above.
std::vector<RunValue> values_of(const RunResult&, const std::vector<std::string>& messages = {});

}  // namespace faultline
