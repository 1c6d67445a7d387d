// history_line.hpp: the parser of the JSON lines in which clients report their operations. A trace has each as a note:
// {"process": 0, "type": "invoke", "f": "write", "key": "k0", "value": 3}
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

namespace faultline {

/// A field that the line lacks is empty.
struct HistoryLine {
  enum class Type : std::uint8_t { Invalid, Invoke, Ok, Fail, Info };
  Type type = Type::Invalid;
  std::string problem{};  ///< why the line is Invalid

  // Strings are unquoted, and other values are JSON text.
  std::string process{}, function{}, key{}, node{}, error{};
  std::string value{};  ///< compact JSON text, such as "null" or "[1,2]"
  bool is_final = false;
  std::int32_t command = 0;  ///< which command of its machine printed it; each has its own `process` numbers

  std::string model_fields{};  ///< the fields that a consistency model reads, verbatim, each after a comma
};

/// A note stores HistoryLine::command in this field, unless it is 0.
inline constexpr std::string_view command_field_of_note = "command#";

HistoryLine parse_history_line(std::string_view line);

}  // namespace faultline
