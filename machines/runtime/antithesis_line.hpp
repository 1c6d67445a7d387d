// antithesis_line.hpp: the lines of JSON that the SDKs of Antithesis write (docs/guide/machines.md), such as
//
//     {"antithesis_assert": {"assert_type": "always", "message": "no gap", "hit": true, "must_hit": true,
//                            "condition": false, "location": {"file": "log.go", "begin_line": 7}, "details": {}}}
//     {"antithesis_setup": {"status": "complete"}}
#pragma once
#include <string>
#include <string_view>

#include "sim/process/mark.hpp"

namespace faultline::nodes {

struct AntithesisLine {
  enum class Kind : std::uint8_t {
    Other,  ///< a line for the log, such as an event
    Mark,
    Setup,
    Needless,  ///< it says nothing to people or to the judge, such as the version of the SDK
    Wrong,     ///< it is meant as an assertion
  };
  Kind kind = Kind::Other;
  MarkKind mark{};
  MarkOutcome outcome{};
  std::string name{};
  /// Of a Mark that was evaluated: a line for the log, with its place and details. Of a Wrong one: what is wrong.
  std::string text{};
};

/// Does the line begin as those of an SDK do?
bool begins_as_antithesis_line(std::string_view line);
AntithesisLine read_antithesis_line(std::string_view line);

}  // namespace faultline::nodes
