// suite_violation.hpp: how a failure of a test suite is reported.
#pragma once
#include "check/check.hpp"
#include "machines/computer/ports.hpp"

namespace faultline {

/// Nothing if the run has passed or is excused. The cause is the name of the first test that has failed, if it is
/// known.
std::optional<Violation> violation_of_suite(const MachineReport::SuiteEnded&, Time at);

}  // namespace faultline
