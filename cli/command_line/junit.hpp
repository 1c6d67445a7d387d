// junit.hpp: the results of a command as a JUnit report, which build servers show.
#pragma once
#include <string>
#include <vector>

#include "run/console/usage.hpp"

namespace faultline::cli {

/// A test of the report: a scenario, or a failure that `fuzz` has found.
struct TestCase {
  std::string name;
  ExitCode code = as_expected;  ///< `bad_input` and `own_failure` are errors, the others but `as_expected` failures
  double seconds = 0;           ///< of real time
  std::string message = {};     ///< why it did not pass
  std::string command = {};     ///< a command line that shows the same again; may be empty
  bool lacks_memory = false;    ///< it has no verdict for this reason, which is an error too
  std::string timeline = {};    ///< the events before the failure, one per line
};

/// `suite` is the name of the whole, such as "faultline run".
std::string junit_report(const std::string& suite, const std::vector<TestCase>&);

}  // namespace faultline::cli
