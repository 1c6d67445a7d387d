#include "check/machines/history_notes.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "sim/core/blanks.hpp"

namespace faultline {
namespace {

/// The runs of small letters in the text.
std::vector<std::string> words_in_history_line(std::string_view text) {
  std::vector<std::string> words(1);
  for (const char c : text)
    if (c >= 'a' && c <= 'z') words.back() += c;
    else if (!words.back().empty()) words.emplace_back();
  return words;
}

/// Is the name there in quotes, or as a keyword of EDN, and does a value follow?
bool has_member_in_any_syntax(const std::string& line, const std::string& name) {
  return std::ranges::any_of(std::array{'"' + name + "\":", '"' + name + "\" :", '\'' + name + "':", ':' + name + ' '},
                             [&](const std::string& spelling) { return line.find(spelling) != line.npos; });
}

}  // namespace

/// It does not parse the line, so that an event with a wrong syntax, or behind the prefix of a logger, is an error. A
/// shell with -x shows its commands behind a plus.
bool is_history_line(std::string_view line) {
  line = without_blanks_around(line);
  if (!line.starts_with('{') && (!line.ends_with('}') || line.starts_with('+') || line.find('{') == line.npos))
    return false;
  std::string lower(line);
  std::ranges::transform(lower, lower.begin(), [](char c) { return c >= 'A' && c <= 'Z' ? char(c - 'A' + 'a') : c; });
  const auto has = [&](const char* name) { return has_member_in_any_syntax(lower, name); };
  if (has("f") && (has("type") || has("process"))) return true;
  const std::vector<std::string> words = words_in_history_line(lower);
  for (std::size_t i = 0; i + 1 < words.size(); ++i) {
    if (words[i] != "type") continue;
    const std::string& type = words[i + 1];
    if (type == "invoke" || type == "ok" || type == "fail" || (type == "info" && (has("process") || has("value"))))
      return true;
  }
  return false;
}

}  // namespace faultline
