// junit_file.hpp: reads the JUnit XML report that most test runners can write.
#pragma once
#include <string>
#include <vector>

namespace faultline {

struct JunitTest {
  std::string name;  ///< preceded by its class and a dot, if another test has the same
  bool has_failed;
  std::string message;  ///< the first line of its failure
};

/// The tests that have run, in their order. A text that is no such report has none.
std::vector<JunitTest> read_junit_files(const std::vector<std::string>& texts);

}  // namespace faultline
