#include "check/history/read/formats.hpp"

#include <algorithm>

#include "check/history/read/log_lines.hpp"
#include "check/history/read/records.hpp"

namespace faultline::history {
namespace {

/// The format of the map or object whose first key begins the text.
std::optional<Format> format_of_key(std::string_view text) {
  text.remove_prefix(behind_json_blanks(text, 0));
  if (text.starts_with(':') || text.starts_with(';') || text.starts_with('#')) return Format::Edn;
  if (!text.starts_with('"')) return std::nullopt;
  const std::size_t end = text.find('"', 1);
  const std::size_t next = end == text.npos ? end : text.find_first_not_of(" \t\r\n", end + 1);
  return next == text.npos || text[next] == ':' ? Format::Jsonl : Format::Edn;
}

/// The format of the data with which the text begins, behind comments and opening brackets.
std::optional<Format> format_of_start(std::string_view text) {
  bool is_in_list = false;
  for (std::size_t at = behind_json_blanks(text, 0); at < text.size(); at = behind_json_blanks(text, at + 1)) {
    const char c = text[at];
    if (c == '{') return format_of_key(text.substr(at + 1));
    if (c == ';' || (c == '#' && text.find_first_of(" #0123456789", at + 1) == at + 1)) {  // a comment
      at = std::min(text.find('\n', at), text.size() - 1);
      continue;
    }
    if (c == '#') return Format::Edn;
    if (c != '[' && c != '(') {
      const auto event = find_log_event(text.substr(at, text.find('\n', at) - at));  // [0 :invoke :read nil]
      return is_in_list && event && !event->has_prefix ? std::optional(Format::Edn) : std::nullopt;
    }
    is_in_list = true;
  }
  return std::nullopt;
}

/// The offset of the first line that is an event of a log; npos if there is none.
std::size_t first_log_event(std::string_view text) {
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find('\n', at), text.size());
    if (find_log_event(text.substr(at, end - at))) return at;
    at = end + 1;
  }
  return text.npos;
}

}  // namespace

std::optional<Format> guess_format(std::string_view text, std::string_view file) {
  const std::string_view start = text.substr(text.starts_with("\xef\xbb\xbf") ? 3 : 0, 1 << 16);
  const std::optional<Format> data = format_of_start(start);
  if (const std::size_t event = first_log_event(start); event != start.npos) {
    // A log may begin with a map of options. But behind an event of EDN, such a line is part of a text.
    const std::string_view before = start.substr(0, event);
    const bool follows_event = before.find(":type") != before.npos || before.find(":invoke") != before.npos ||
                               before.find("\"type\"") != before.npos;
    return data && follows_event ? *data : Format::EtcdLog;
  }
  if (data) return data;
  if (start.starts_with(';')) return Format::Edn;
  if (start.find(" jepsen.") != start.npos) return Format::EtcdLog;  // whose events come later
  if (const std::size_t brace = start.find('{'); brace != start.npos)
    if (const auto format = format_of_key(start.substr(brace + 1))) return format;
  if (file.ends_with(".gz")) file.remove_suffix(3);
  if (file.ends_with(".edn")) return Format::Edn;
  if (file.ends_with(".jsonl") || file.ends_with(".ndjson") || file.ends_with(".json")) return Format::Jsonl;
  if (file.ends_with(".log")) return Format::EtcdLog;
  return std::nullopt;
}

}  // namespace faultline::history
