// saved_failure.hpp: recognizes a scenario that was saved because it fails.
#pragma once
#include "sim/scenario/scenario.hpp"

namespace faultline::tools {

/// Does the file expect a violation, as those of `fuzz`, `shrink` and `explore` do?
bool expects_violation(const Expect&);

/// Whether the file expects a violation, or is an unconfirmed counterexample of `explore`.
bool is_saved_failure(const Scenario&);

}  // namespace faultline::tools
