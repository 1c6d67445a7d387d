// suite_rehearsal.hpp: runs a test suite twice without faults, before a campaign relies on it.
#pragma once
#include "run/console/console.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Returns why the suite is of no use, with a way out. Otherwise makes the run long enough for it, and adds the tests
/// that fail anyway to TestSuite::ignored if that is wanted. Does nothing without a suite.
std::optional<std::string> rehearse_suite(Scenario&, bool ignores_failing_tests, Console&);

}  // namespace faultline
