#include "check/clients/request_counts.hpp"

#include <spdlog/fmt/fmt.h>

namespace faultline {

std::string why_vacuous(const RequestCounts& counts) {
  if (counts.requests == 0 || counts.served > 0) return "";
  const std::string why = counts.requests == 1 ? "the only request was not served"
                                               : fmt::format("none of the {} requests was served", counts.requests);
  return counts.refused == 0 ? why : fmt::format("{}; the service rejected or gave up {}", why, counts.refused);
}

}  // namespace faultline
