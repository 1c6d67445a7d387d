// The targets for what people write: text in any encoding, scenarios, and the assignments of --set.
#include <iterator>
#include <sstream>

#include "sim/core/text_file.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/set.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/scenario/json_text.hpp"
#include "tests/fuzz/random_text.hpp"
#include "tests/fuzz/targets.hpp"
#include "tests/scenario/random_scenario.hpp"

namespace faultline::fuzz {
namespace {

// ---- text ---------------------------------------------------------------------------------------

/// Decodes the bytes at once and as a stream, and expects the same from both.
Meaning decoded_both_ways(std::string_view bytes, StrayBytes strays) {
  std::istringstream file{std::string(bytes)};
  TextStream stream(file, strays);
  std::string streamed(std::istreambuf_iterator<char>(stream), {});
  const auto whole = decode_text(bytes, strays);
  if (const auto* problem = std::get_if<TextProblem>(&whole)) {
    const auto again = stream.problem();
    expect(!problem->message.empty(), "a problem has no message");
    expect(again && again->message == problem->message, "a stream has another problem than the whole text");
    expect(again->line == problem->line && again->column == problem->column, "a stream names another place");
    expect_place(streamed, problem->line, problem->column);
    return {};
  }
  expect(!stream.problem() && streamed == std::get<std::string>(whole), "a stream differs from the whole text");
  expect(streamed.find('\r') == std::string::npos, "a decoded text has a CR");
  return streamed;
}

Meaning read_text(std::string_view bytes) {
  const Meaning with_strays = decoded_both_ways(bytes, StrayBytes::Keep);
  Meaning text = decoded_both_ways(bytes, StrayBytes::Refuse);
  if (!text) return {};
  expect(!json_text::malformed_utf8(*text) && text->find('\0') == std::string::npos, "a decoded text has stray bytes");
  expect(with_strays == text, "a text without stray bytes depends on what happens to them");
  expect(decoded_both_ways(*text, StrayBytes::Refuse) == text, "a decoded text changes if it is decoded again");
  return text;
}

Sample sample_text(Draws& draws) {
  std::string text = "text ";
  const auto lines = draws.below(60) == 0 ? 4000 : draws.below(12);  // some fill the buffer of a stream several times
  for (auto left = lines; left > 0; --left) text += random_line(draws, 30) + "\n";
  text += random_line(draws, 3);
  return {saved_by_editor(draws, text), text};
}

// ---- scenarios ----------------------------------------------------------------------------------

Meaning read_scenario_file(std::string_view bytes) {
  const auto decoded = decode_text(bytes);
  const auto* text = std::get_if<std::string>(&decoded);
  if (!text) return {};
  const auto read = read_scenario(*text, input_name);
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) {
    expect_located(*text, *problems);
    return {};
  }
  std::string written = to_json(std::get<Scenario>(read));
  expect(read_scenario(written, input_name) == read, "a scenario is written otherwise than it was read");
  return written;
}

/// Also has comments, and commas after the last members.
Sample sample_scenario(Draws& draws) {
  const std::string clean = to_json(test::random_scenario(draws.next()));
  std::string text;
  for (std::size_t at = 0; at < clean.size(); ++at) {
    if (clean[at] == '\n' && draws.below(8) == 0) {
      const std::size_t next = clean.find_first_not_of(" \n", at);
      const bool is_last_member = next != std::string::npos && (clean[next] == '}' || clean[next] == ']');
      text += is_last_member ? "," : one_of(draws, {" // a \"note\",", " /* a\nnote ] */"});
    }
    text += clean[at];
  }
  return {saved_by_editor(draws, text), clean};
}

// ---- assignments --------------------------------------------------------------------------------

std::string scenario_with(const std::string& name, const std::string& at) {
  return R"({"name":)" + name + R"(,"processes":3,"faults":[{"at":)" + at + R"(,"fault":"heal"}]})";
}

Meaning read_assignment(std::string_view assignment) {
  const std::string before = scenario_with("0", "0");
  std::string text = before;
  if (const auto problem = apply_set(text, assignment)) {
    expect(!problem->message.empty() && text == before, "a refused assignment has no message, or changes the text");
    const std::string one_line(assignment.size(), ' ');  // an argument has only columns, also if it has a line break
    expect_place(one_line, problem->line, problem->column);
    return {};
  }
  const auto parsed = json_text::parse(text);
  const auto* document = std::get_if<json_text::Document>(&parsed);
  return document ? Meaning(json_text::compact(document->root())) : Meaning();  // too deep, for example
}

Sample sample_assignment(Draws& draws) {
  const std::string word = "w" + random_line(draws, 8) + "w", number = random_digits(draws, 25);
  const std::string json = one_of(draws, {json_text::quote(word), number, "[" + number + R"(,{"a":null}])"});
  const std::string value = json.starts_with('"') && draws.below(2) == 0 ? word : json;
  if (draws.below(2) == 0) return {one_of(draws, {"name=", "/name="}) + value, scenario_with(json, "0")};
  return {one_of(draws, {"faults.0.at=", "/faults/0/at="}) + value, scenario_with("0", json)};
}

}  // namespace

Target text_target() { return {"text", read_text, sample_text}; }
Target scenario_target() { return {"scenario", read_scenario_file, sample_scenario}; }
Target assignment_target() { return {"assignment", read_assignment, sample_assignment}; }

}  // namespace faultline::fuzz
