// default_checks.hpp: the properties and violations of machines that other parts treat in their own ways.
#pragma once
#include <algorithm>
#include <chrono>
#include <string_view>

namespace faultline {

/// A client got an answer that cannot be. Neither a short run nor a lack of requests can cause that.
inline constexpr std::string_view check_of_client_history = "HISTORY";
/// The clients got no answer in time. A lack of requests can cause that.
inline constexpr std::string_view check_of_recovery = "RECOVERS";

namespace default_checks {

// Values of Violation::code.
inline constexpr const char* unhandled_error = "unhandled-error";
inline constexpr const char* unreceived = "unreceived";
inline constexpr const char* keeps_failing = "keeps-failing";
inline constexpr const char* never_healthy = "never-healthy-again";
inline constexpr const char* never_serves = "never-serves-again";

/// With Scenario::must_recover, an outage that lasts until the end is a violation if it is so long. A restart may take
/// longer than the first start, because it recovers data.
inline std::chrono::nanoseconds final_outage_limit(std::chrono::nanoseconds slowest_start) {
  return std::max<std::chrono::nanoseconds>(std::chrono::seconds(5), 2 * slowest_start);
}

}  // namespace default_checks
}  // namespace faultline
