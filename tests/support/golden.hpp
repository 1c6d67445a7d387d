// golden.hpp: files that hold what a test must produce. FAULTLINE_GOLDEN=update writes them anew.
#pragma once
#include <cstdlib>
#include <string_view>

namespace faultline::testing {

/// Is FAULTLINE_GOLDEN "update"? No other value rewrites a file.
inline bool is_golden_update() {
  const char* value = std::getenv("FAULTLINE_GOLDEN");
  return value != nullptr && std::string_view(value) == "update";
}

}  // namespace faultline::testing
