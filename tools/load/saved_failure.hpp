// saved_failure.hpp: recognizes a scenario that was saved because it fails.
#pragma once
#include "check/expected.hpp"

namespace faultline::tools {

/// Whether the file expects a violation, or is an unconfirmed counterexample of `explore`.
bool is_saved_failure(const Scenario&);

}  // namespace faultline::tools
