#include "cli/command_line/junit.hpp"

#include <algorithm>
#include <sstream>

#include "sim/core/words.hpp"

namespace faultline::cli {

static bool is_error(const TestCase& test) {
  return test.code == bad_input || test.code == own_failure || test.lacks_memory;
}
static bool is_failure(const TestCase& test) { return test.code != as_expected && !is_error(test); }

static std::string system_out(const std::string& text) {
  std::string xml;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) xml += xml_text(line) + '\n';
  return xml.empty() ? "" : "    <system-out>" + xml + "</system-out>\n";
}

std::string junit_report(const std::string& suite, const std::vector<TestCase>& tests) {
  const std::string name = xml_text(suite);
  std::string xml = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"" + name + "\" tests=\"" +
                    std::to_string(tests.size()) + "\" failures=\"" +
                    std::to_string(std::ranges::count_if(tests, is_failure)) + "\" errors=\"" +
                    std::to_string(std::ranges::count_if(tests, is_error)) + "\">\n";
  for (const TestCase& test : tests) {
    xml += "  <testcase classname=\"" + name + "\" name=\"" + xml_text(test.name) + "\" time=\"" +
           std::to_string(test.seconds) + "\"";
    if (test.code == as_expected) {
      xml += "/>\n";
      continue;
    }
    const std::string kind = is_error(test) ? "error" : "failure";
    xml += ">\n    <" + kind + " message=\"" + xml_text(test.message) + "\">" + xml_text(test.command) + "</" + kind +
           ">\n" + system_out(test.timeline) + "  </testcase>\n";
  }
  return xml + "</testsuite>\n";
}

}  // namespace faultline::cli
