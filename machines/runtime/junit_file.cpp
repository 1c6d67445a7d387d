#include "machines/runtime/junit_file.hpp"

#include <boost/property_tree/xml_parser.hpp>
#include <map>
#include <sstream>

#include "machines/rpc/summary.hpp"

namespace faultline {
namespace {

using XmlElement = boost::property_tree::ptree;

std::string message_of_junit_failure(const XmlElement& failure) {
  std::string message = failure.get("<xmlattr>.message", "");
  if (!message.contains(' ') && !failure.data().empty()) message = failure.data();  // a mere code
  message.erase(0, message.find_first_not_of(" \t\r\n"));
  return rpc::one_line(message.substr(0, message.find('\n')));
}

void add_junit_cases(const XmlElement& parent, std::vector<XmlElement>& cases) {
  for (const auto& [tag, element] : parent) {
    if (tag == "testsuites" || tag == "testsuite") add_junit_cases(element, cases);
    if (tag == "testcase") cases.push_back(element);
  }
}

}  // namespace

std::vector<JunitTest> read_junit_files(const std::vector<std::string>& texts) {
  std::vector<XmlElement> cases;
  for (const std::string& xml : texts) {
    std::istringstream text(xml);
    XmlElement root;
    try {
      boost::property_tree::read_xml(text, root);
    } catch (const boost::property_tree::xml_parser_error&) {
      continue;  // another kind of file, or a report that was cut off
    }
    add_junit_cases(root, cases);
  }
  std::map<std::string, int> uses;
  for (const XmlElement& test : cases) ++uses[test.get("<xmlattr>.name", "")];
  std::vector<JunitTest> tests;
  for (const XmlElement& test : cases) {
    if (test.count("skipped") > 0) continue;
    const std::string name = test.get("<xmlattr>.name", ""), group = test.get("<xmlattr>.classname", "");
    const auto failure = test.get_child_optional(test.count("failure") > 0 ? "failure" : "error");
    tests.push_back({rpc::one_line(uses.at(name) > 1 && !group.empty() ? (group + ".").append(name) : name),
                     failure.has_value(), failure ? message_of_junit_failure(*failure) : ""});
  }
  return tests;
}

}  // namespace faultline
