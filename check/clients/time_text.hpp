// time_text.hpp: formats a time for the messages about clients.
#pragma once
#include <string>

#include "sim/core/json.hpp"

namespace faultline {

/// Such as "1.5ms".
inline std::string text_of_time(Time t) { return json::to_text(t.time_since_epoch()); }

}  // namespace faultline
