#include "nodes/mark_line.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "sim/core/blanks.hpp"

namespace faultline::nodes {
namespace {

constexpr std::string_view mark_keyword = "faultline-mark";
constexpr std::size_t longest_mark_name = 200;

/// Removes `word` from the beginning of `text`. Returns false if it is not there.
bool take_mark_word(std::string_view& text, std::string_view word) {
  if (!text.starts_with(word)) return false;
  text.remove_prefix(word.size());
  return true;
}

std::optional<MarkKind> take_mark_kind(std::string_view& text) {
  for (const MarkKind kind : {MarkKind::Always, MarkKind::Sometimes, MarkKind::Unreachable})
    if (take_mark_word(text, name_of(kind))) return kind;
  return {};
}

/// Removes " [NAME]" from the beginning of `text`, and returns the name. Returns "" if it is not there. The name may
/// have pairs of brackets, as in "log[i] is set".
std::string_view take_mark_name(std::string_view& text) {
  if (!take_mark_word(text, " [")) return {};
  std::size_t end = 0;
  for (int open = 1;; ++end) {
    if (end == text.size() || end > longest_mark_name) return {};
    if (text[end] == '[') ++open;
    if (text[end] == ']' && --open == 0) break;
  }
  const std::string_view name = text.substr(0, end);
  text.remove_prefix(end + 1);
  return std::ranges::any_of(name, [](unsigned char c) { return c < ' '; }) ? std::string_view() : name;
}

bool has_placeholder(std::string_view name) {
  constexpr std::array placeholders{"%s", "%v", "%d", "{"};
  return std::ranges::any_of(placeholders, [&](const char* one) { return name.contains(one); });
}

}  // namespace

bool is_mark_line(std::string_view line) { return line.contains(mark_keyword); }

bool has_several_marks(std::string_view line) { return line.find(mark_keyword) != line.rfind(mark_keyword); }

std::expected<MarkLine, std::string> read_mark_line(std::string_view line) {
  const std::size_t begin = line.find(mark_keyword);
  std::string_view rest = line.substr(begin + mark_keyword.size());
  if (!take_mark_word(rest, " ")) return std::unexpected("has no blank after its first word");
  const bool is_declaration = take_mark_word(rest, "declare ");
  const auto kind = take_mark_kind(rest);
  if (!kind) return std::unexpected("is none of always, sometimes and unreachable");
  const MarkSite site{*kind, take_mark_name(rest)};
  if (site.name.empty())
    return std::unexpected("has no name of 1 to " + std::to_string(longest_mark_name) + " bytes between [ and ]");
  const bool is_quoted = begin > 0 && line[begin - 1] == '"';  // by a logger, which may also write "\n" and more fields
  if (is_quoted) rest = rest.substr(0, rest.find_first_of("\"\\"));
  const std::string_view value = without_blanks_around(rest);
  if (is_mark_line(value)) return std::unexpected("has no line break before the next one");
  if (is_declaration || kind == MarkKind::Unreachable) {
    if (!value.empty()) return std::unexpected("has text after its name");
    return MarkLine{site, is_declaration ? MarkOutcome::Declared : MarkOutcome::False};
  }
  if (value == "true" || value == "True" || value == "1") return MarkLine{site, MarkOutcome::True};
  if (value == "false" || value == "False" || value == "0") return MarkLine{site, MarkOutcome::False};
  if (value.empty() && kind == MarkKind::Sometimes) return MarkLine{site, MarkOutcome::True};
  return std::unexpected("has neither true nor false after its name");
}

std::vector<MarkSite> find_marks_in_program(std::string_view bytes) {
  std::vector<MarkSite> found;
  for (auto at = bytes.find(mark_keyword); at != std::string_view::npos; at = bytes.find(mark_keyword, at + 1)) {
    std::string_view rest = bytes.substr(at + mark_keyword.size());
    if (!take_mark_word(rest, " ")) continue;
    take_mark_word(rest, "declare ");
    const auto kind = take_mark_kind(rest);
    const std::string_view name = take_mark_name(rest);
    if (kind && !name.empty() && !has_placeholder(name) && !is_mark_line(name)) found.push_back({*kind, name});
  }
  return found;
}

}  // namespace faultline::nodes
