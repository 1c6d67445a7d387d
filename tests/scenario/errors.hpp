// What the reader says of wrong scenario files.
#pragma once
#include <catch2/catch.hpp>

#include "sim/scenario/file/read.hpp"

namespace faultline::testing {

inline std::string complaints(std::string_view text) {
  const auto result = read_scenario(text, "f.json");
  const auto* problems = std::get_if<std::vector<Problem>>(&result);
  std::string out;
  if (problems)
    for (const Problem& p : *problems) out += to_string(p) + "\n";
  return out;
}

/// A good scenario of five processes with one more member, in line 2.
inline std::string with(const std::string& member) {
  return R"({"processes": {"count": 5, "groups": {"rack-a": [0, 1], "rack-b": [2]}}, "protocol": "P", "until": "10s",)"
         "\n" +
         member + "}";
}
inline std::string fault(const std::string& members) { return with("\"faults\": [{" + members + "}]"); }

struct Case {
  std::string text, complaint;
};

inline void check(const std::vector<Case>& cases) {
  for (const Case& c : cases) {
    INFO(c.text);
    CHECK(complaints(c.text) == c.complaint + (c.complaint.empty() ? "" : "\n"));
  }
}

}  // namespace faultline::testing
