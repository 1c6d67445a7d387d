// rounding.hpp: rounds generated times down, so that a fault plan is easy to read.
#pragma once
#include "sim/core/types.hpp"

namespace faultline {

/// Keeps the two most significant digits.
inline Duration with_two_digits(Duration span) {
  std::int64_t unit = 1;
  while (span.count() / unit >= 100) unit *= 10;
  return Duration{span.count() / unit * unit};
}

inline Time in_whole_milliseconds(Time at) { return std::chrono::floor<std::chrono::milliseconds>(at); }

}  // namespace faultline
