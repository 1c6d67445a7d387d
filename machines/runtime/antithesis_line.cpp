#include "machines/runtime/antithesis_line.hpp"

#include <algorithm>

#include "nodes/foreign_json.hpp"
#include "nodes/last_words.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::nodes {
namespace {

using SdkJson = json_text::Value;

AntithesisLine wrong_assertion(std::string why) {
  return {.kind = AntithesisLine::Kind::Wrong, .text = std::move(why)};
}

std::optional<SdkJson> sdk_member(SdkJson object, std::string_view key, json_text::JsonType type) {
  const auto member = object.is(json_text::JsonType::Object) ? object.find(key) : std::nullopt;
  return member && member->is(type) ? member : std::nullopt;
}

std::string sdk_text(SdkJson object, std::string_view key) {
  const auto member = sdk_member(object, key, json_text::JsonType::String);
  return member ? member->string() : "";
}

std::optional<bool> sdk_flag(SdkJson object, std::string_view key) {
  const auto member = sdk_member(object, key, json_text::JsonType::Boolean);
  return member ? std::optional(member->truth()) : std::nullopt;
}

std::string without_controls(std::string text) {
  std::ranges::replace_if(text, [](unsigned char c) { return c < ' '; }, ' ');
  return text;
}

/// Such as: at log.go:7: {"index": 3}
std::string place_and_details(SdkJson assertion) {
  std::string text;
  const auto place = sdk_member(assertion, "location", json_text::JsonType::Object);
  if (const std::string file = place ? sdk_text(*place, "file") : ""; !file.empty()) {
    text = " at " + without_controls(file);
    if (const auto line = sdk_member(*place, "begin_line", json_text::JsonType::Number))
      text.append(":").append(line->text());
  }
  const auto found = assertion.find("details");
  const std::string details = found ? json_text::one_line(*found) : "null";
  return details == "null" || details == "{}" ? text : text + ": " + details;
}

AntithesisLine read_sdk_assertion(SdkJson assertion) {
  const std::string type = sdk_text(assertion, "assert_type");
  const auto is_hit = sdk_flag(assertion, "hit"), must_hit = sdk_flag(assertion, "must_hit");
  const auto holds = sdk_flag(assertion, "condition");
  const bool is_of_place = type == "reachability";
  AntithesisLine line{.kind = AntithesisLine::Kind::Mark};
  line.name = shortened(without_controls(sdk_text(assertion, "message")));
  if (line.name.empty()) line.name = shortened(without_controls(sdk_text(assertion, "id")));
  if (line.name.empty()) return wrong_assertion(R"(has no "message")");
  if (type != "always" && type != "sometimes" && !is_of_place)
    return wrong_assertion(R"(has an "assert_type" other than always, sometimes or reachability)");
  if (!is_hit) return wrong_assertion(R"(has no boolean "hit")");
  if (is_of_place && !must_hit) return wrong_assertion(R"(has no boolean "must_hit")");

  line.mark = type == "always" ? MarkKind::Always : MarkKind::Sometimes;
  if (is_of_place && !*must_hit) line.mark = MarkKind::Unreachable;
  if (!*is_hit) {
    if (line.mark == MarkKind::Always && must_hit == false) return {.kind = AntithesisLine::Kind::Needless};
    line.outcome = MarkOutcome::Declared;
    return line;
  }
  if (!is_of_place && !holds) return wrong_assertion(R"(has no boolean "condition")");
  const bool is_true = is_of_place ? *must_hit : *holds;
  line.outcome = is_true ? MarkOutcome::True : MarkOutcome::False;
  line.text = "assertion \"" + line.name + "\" is ";
  if (is_of_place) line.text += "reached";
  else line.text += is_true ? "true" : "false";
  line.text += place_and_details(assertion);
  return line;
}

AntithesisLine read_json_of_sdk(SdkJson root) {
  if (const auto assertion = root.find("antithesis_assert")) return read_sdk_assertion(*assertion);
  if (const auto setup = root.find("antithesis_setup"); setup && sdk_text(*setup, "status") == "complete")
    return {.kind = AntithesisLine::Kind::Setup};
  if (root.find("antithesis_sdk") || root.find("antithesis_guidance")) return {.kind = AntithesisLine::Kind::Needless};
  return {};
}

}  // namespace

bool begins_as_antithesis_line(std::string_view line) {
  if (!line.starts_with('{')) return false;
  return line.substr(std::min(line.find_first_not_of(" \t", 1), line.size())).starts_with("\"antithesis_");
}

AntithesisLine read_antithesis_line(std::string_view line) {
  // No verdict depends on the details. If they cannot be read, their inner parts are left out, and then all of them.
  constexpr std::size_t depth_of_details = 3;
  const std::string whole = readable_json(line);
  std::string why = "is not a JSON object";
  for (const std::size_t depth : {json_text::max_depth, depth_of_details, depth_of_details - 1}) {
    const std::string json = json_without_depths(whole, depth);
    std::vector<json_text::Trouble> repeated;
    const auto parsed = json_text::parse_with_repeats(json, repeated);
    const auto* const document = std::get_if<json_text::Document>(&parsed);
    if (document && document->root().is(json_text::JsonType::Object)) return read_json_of_sdk(document->root());
    if (!document && depth == json_text::max_depth) why += " (" + std::get<1>(parsed).back().message + ")";
  }
  if (line.find("\"antithesis_assert\"") == line.npos) return {};
  return wrong_assertion(line.size() < json_text::max_bytes ? why : "is larger than 16 MiB");
}

}  // namespace faultline::nodes
