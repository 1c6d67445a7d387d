#include "check/history/read/history_line.hpp"

#include <spdlog/fmt/fmt.h>

#include <charconv>

#include "check/history/read/timed_operations.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {
namespace {

HistoryLine::Type history_line_type(std::string_view name) {
  using enum HistoryLine::Type;
  return name == "invoke" ? Invoke : name == "ok" ? Ok : name == "fail" ? Fail : name == "info" ? Info : Invalid;
}

void read_history_field(json_text::Value field, HistoryLine& line) {
  const std::string name = field.name();
  const auto is = [&](std::string_view known) { return history::is_spelling_of(known, name); };
  for (const std::string_view known : {"type", "f", "key", "value", "final?"})
    if (is(known)) line.model_fields += fmt::format(R"(, "{}": {})", known, field.text());
  if (is("value")) line.value = json_text::compact(field);
  if (is("value") || field.is(json_text::JsonType::Null)) return;
  const std::string text = field.is(json_text::JsonType::String) ? field.string() : json_text::compact(field);
  if (is("type")) line.type = history_line_type(text);
  else if (is("process")) line.process = text;
  else if (is("f")) line.function = text;
  else if (is("key")) line.key = text;
  else if (is("node")) line.node = text;
  else if (is("error")) line.error = text;
  else if (is("final?")) line.is_final = field.truth();
  else if (name == command_field_of_note) std::from_chars(text.data(), text.data() + text.size(), line.command);
}

}  // namespace

HistoryLine parse_history_line(std::string_view text) {
  const auto parsed = json_text::parse(text);
  if (const auto* troubles = std::get_if<1>(&parsed))
    return {.problem = "it is not valid JSON: " + troubles->front().message};
  const json_text::Value root = std::get<0>(parsed).root();
  if (!root.is(json_text::JsonType::Object)) return {.problem = "it is not a JSON object"};
  HistoryLine line;
  for (const json_text::Value field : root.children()) read_history_field(field, line);
  if (line.type == HistoryLine::Type::Invalid) line.problem = R"(its "type" must be "invoke", "ok", "fail" or "info")";
  return line;
}

}  // namespace faultline
