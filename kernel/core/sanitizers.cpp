#include "kernel/core/sanitizers.hpp"

namespace faultline::kernel {
namespace {

/// True for "main.c:7:12", but not for a time of day.
bool is_source_location(std::string_view text) {
  constexpr std::string_view digits = "0123456789";
  for (int numbers = 0; numbers < 2; ++numbers) {
    const std::size_t colon = text.find_last_not_of(digits);
    if (colon == text.npos || colon + 1 == text.size() || text[colon] != ':') return false;
    text = text.substr(0, colon);
  }
  return !text.empty() && digits.find(text.back()) == digits.npos && text.find_first_of(":\n") == text.npos;
}

constexpr std::string_view color_prefix = "\033[";

std::string first_line_without_colors(std::string_view text) {
  std::string plain;
  bool is_in_code = false;
  for (const char c : text.substr(0, text.find('\n'))) {
    if (c == color_prefix.front()) is_in_code = true;
    else if (is_in_code) is_in_code = c != 'm';
    else plain += c;
  }
  return plain;
}

}  // namespace

std::optional<std::string> sanitizer_summary(std::string_view written) {
  if (written.starts_with(color_prefix)) return sanitizer_summary(first_line_without_colors(written));
  if (written.ends_with('\n')) written.remove_suffix(1);
  if (written == "WARNING: DATA RACE") return "Go race detector: data race";

  constexpr std::string_view summary = "SUMMARY: ";
  if (written.starts_with(summary)) {
    written.remove_prefix(summary.size());
    if (written.substr(0, written.find(' ')).ends_with("Sanitizer:"))
      return std::string(written.substr(0, written.find('\n')));
  }

  // GCC's UndefinedBehaviorSanitizer prints no summary. Go logs the same words, but never after a column number.
  constexpr std::size_t longest_location = 500;  // bounds the work for each write
  const std::size_t end = written.substr(0, longest_location).find(": runtime error: ");
  if (end == std::string_view::npos || !is_source_location(written.substr(0, end))) return std::nullopt;
  return "UndefinedBehaviorSanitizer: " + std::string(written.substr(0, written.find('\n')));
}

}  // namespace faultline::kernel
