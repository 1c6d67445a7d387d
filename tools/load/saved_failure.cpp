#include "tools/load/saved_failure.hpp"

namespace faultline::tools {

bool is_saved_failure(const Scenario& s) { return expects_violation(s.expect) || s.unconfirmed; }

}  // namespace faultline::tools
