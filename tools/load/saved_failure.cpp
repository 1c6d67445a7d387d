#include "tools/load/saved_failure.hpp"

#include <algorithm>

namespace faultline::tools {

bool expects_violation(const Expect& expect) {
  return expect.verdict == Verdict::Violated ||
         std::ranges::any_of(expect.properties, [](const auto& named) { return named.second == Verdict::Violated; });
}

bool is_saved_failure(const Scenario& s) { return expects_violation(s.expect) || s.unconfirmed; }

}  // namespace faultline::tools
