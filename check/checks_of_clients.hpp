// checks_of_clients.hpp: the names of two properties of machines, which shrinking and stories treat in their own ways.
#pragma once
#include <string_view>

namespace faultline {

/// A client got an answer that cannot be. Neither a short run nor a lack of requests can cause that.
inline constexpr std::string_view check_of_client_history = "HISTORY";
/// The clients got no answer in time. A lack of requests can cause that.
inline constexpr std::string_view check_of_recovery = "RECOVERS";

}  // namespace faultline
