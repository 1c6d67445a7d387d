#include "check/history/read/log_lines.hpp"

#include <algorithm>

#include "check/history/read/events.hpp"

namespace faultline::history {
namespace {

constexpr std::string_view log_blanks = " \t";
constexpr std::string_view log_markers[] = {"jepsen.util - ",  "jepsen.util: ",  "jepsen.util ",
                                            "jepsen.print - ", "jepsen.print: ", "jepsen.print "};
constexpr std::string_view log_types[] = {":invoke", ":ok", ":fail", ":info"};

/// Returns the next word of the line, and moves `at` behind it.
std::string_view next_log_word(std::string_view line, std::size_t& at) {
  const std::size_t begin = std::min(line.find_first_not_of(log_blanks, at), line.size());
  at = std::min(line.find_first_of(log_blanks, begin), line.size());
  return line.substr(begin, at - begin);
}

/// A number before any keyword counts, so that a misspelt type is refused and not skipped.
std::optional<LogEvent> log_event_at(std::string_view line, std::size_t at, bool has_prefix) {
  const std::string_view process = next_log_word(line, at);
  const LogEvent event{at - process.size(), at, has_prefix};
  const std::string_view type = next_log_word(line, at), f = next_log_word(line, at);
  if (type.empty() || process == ":type" || process.find_first_of("{[(;") != process.npos) return std::nullopt;
  const bool is_number = process.find_first_not_of("0123456789") == process.npos;
  if (is_number && (type[0] == ':' || (type[0] == '"' && has_prefix) || f.starts_with(':'))) return event;
  if (is_number && (type == "invoke" || type == "ok" || type == "fail" || type == "info") && !f.empty()) return event;
  const bool is_type = std::ranges::find(log_types, type) != std::end(log_types);
  if (is_type && (f.starts_with(':') || f == "nil")) return event;
  return std::nullopt;
}

/// Jepsen puts tabs around the type, whatever the name of its logger is.
std::optional<LogEvent> log_event_by_tabs(std::string_view line) {
  for (std::size_t tab = line.find("\t:"); tab != line.npos; tab = line.find("\t:", tab + 1)) {
    const std::size_t blank = line.substr(0, tab).find_last_of(log_blanks);
    if (blank == line.npos || line.find('\t', tab + 1) == line.npos) continue;
    return log_event_at(line, blank, true);
  }
  return std::nullopt;
}

/// Whether the marker behind this prefix is part of a message, such as of "WARN jepsen.core - see jepsen.util - ".
bool has_other_logger(std::string_view prefix) {
  for (std::size_t at = prefix.find("jepsen."); at != prefix.rfind("jepsen."); at = prefix.find("jepsen.", at + 1)) {
    std::size_t end = at;
    if (next_log_word(prefix, end).ends_with(':') || next_log_word(prefix, end) == "-") return true;
  }
  return false;
}

}  // namespace

std::size_t behind_log_marker(std::string_view text) {
  for (std::size_t at = text.find("jepsen."); at != text.npos; at = text.find("jepsen.", at + 1))
    for (std::string_view marker : log_markers)
      if (text.substr(at).starts_with(marker)) return at + marker.size();
  return text.npos;
}

std::optional<LogEvent> find_log_event(std::string_view line) {
  std::size_t at = 0;
  const std::string_view first = next_log_word(line, at);
  const bool is_step_number = first.size() > 1 && first.find_first_not_of("0123456789", 1) == first.npos &&
                              !next_log_word(line, at).starts_with(':');  // docker build begins each line with #12
  if ((first.starts_with('#') && !is_step_number) || first.starts_with(';') || first.starts_with("//"))
    return std::nullopt;
  if (const auto bare = log_event_at(line, 0, false)) return bare;
  const std::size_t marker = behind_log_marker(line);
  const auto event = marker != line.npos ? log_event_at(line, marker, true) : log_event_by_tabs(line);
  if (!event) return std::nullopt;
  const std::string_view prefix = line.substr(0, event->begin);
  const bool is_quoted =
      std::ranges::count(prefix, '"') % 2 == 1 || std::ranges::count(prefix, '{') > std::ranges::count(prefix, '}');
  if (is_quoted || (line[event->end] != '\t' && has_other_logger(prefix))) return std::nullopt;
  return event;
}

}  // namespace faultline::history
