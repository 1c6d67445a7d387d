#include "sim/scenario/file/version.hpp"

#include <charconv>
#include <variant>

#include "sim/core/whole_number.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {
namespace {

using ParsedFile = std::variant<json_text::Document, std::vector<json_text::Trouble>>;

std::optional<json_text::Value> find_version(const ParsedFile& parsed) {
  const auto* document = std::get_if<json_text::Document>(&parsed);
  if (document == nullptr || !document->root().is(json_text::JsonType::Object)) return std::nullopt;
  return document->root().find("version");
}

}  // namespace

std::optional<Problem> check_version(std::string_view text, std::string_view file, std::uint64_t latest) {
  const ParsedFile parsed = json_text::parse(text);
  const auto version = find_version(parsed);
  if (!version) return std::nullopt;
  const std::string digits = whole_digits(version->text()).value_or("0");
  const std::string shown = json_text::shorten(json_text::one_line(*version), 40);
  if (digits == "0" || digits.starts_with('-'))
    return locate(
        text, file, "/version",
        "found " + shown + ", where the format version is expected, an integer such as " + std::to_string(latest));
  std::uint64_t number = 0;
  const bool fits = std::from_chars(digits.data(), digits.data() + digits.size(), number).ec == std::errc{};
  if (fits && number <= latest) return std::nullopt;
  return locate(text, file, "/version",
                "found version " + shown + ", but this Faultline reads such files only up to version " +
                    std::to_string(latest) + "; use a later release of Faultline");
}

std::string without_default_version(std::string text) {
  const ParsedFile parsed = json_text::parse(text);
  const auto version = find_version(parsed);
  if (!version || whole_digits(version->text()) != "1") return text;
  std::size_t begin = version->key().begin();
  std::size_t end = version->end();
  for (const json_text::Value member : std::get<json_text::Document>(parsed).root().children()) {
    if (member.begin() < version->begin()) {
      begin = member.end();  // the last member goes with the comma before it
    } else if (member.begin() > version->begin()) {
      begin = version->key().begin();  // any other member goes with the comma after it
      end = member.key().begin();
      break;
    }
  }
  const json_text::Value root = std::get<json_text::Document>(parsed).root();
  if (root.size() == 1) end = root.end() - 1;  // the only member goes with a last comma
  text.erase(begin, end - begin);
  return text;
}

}  // namespace faultline
