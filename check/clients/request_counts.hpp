// request_counts.hpp: a run in which no request was served is vacuous. vacuity.hpp has the rules for histories.
#pragma once
#include <cstdint>
#include <string>

namespace faultline {

struct RequestCounts {
  std::uint64_t requests = 0, served = 0, refused = 0;
};
/// Why the run is vacuous, or the empty string.
std::string why_vacuous(const RequestCounts&);

}  // namespace faultline
