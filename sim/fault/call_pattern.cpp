#include "sim/fault/call_pattern.hpp"

#include <algorithm>

namespace faultline {
namespace {

constexpr std::string_view characters_of_call_words =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.";

std::size_t length_of_first_word(std::string_view text) {
  return std::min(text.find_first_not_of(characters_of_call_words), text.size());
}

/// Removes the first word of a non-empty text, or else its first character, and returns it.
std::string_view take_call_token(std::string_view& text) {
  const std::string_view token = text.substr(0, std::max<std::size_t>(length_of_first_word(text), 1));
  text.remove_prefix(token.size());
  return token;
}

bool starts_with_call_pattern(std::string_view text, std::string_view pattern) {
  const bool ends_with_slash = pattern.ends_with('/');
  while (!pattern.empty()) {
    if (text.empty()) return false;
    const std::string_view wanted = take_call_token(pattern), found = take_call_token(text);
    if (wanted != found && (wanted != "*" || length_of_first_word(found) == 0)) return false;
  }
  return !text.starts_with('/') && (!ends_with_slash || length_of_first_word(text) == 0);
}

}  // namespace

bool matches_call(std::string_view pattern, std::string_view summary) {
  const bool is_undecoded = summary.starts_with("tcp ") || summary.starts_with("tls ");
  if (is_undecoded && !pattern.starts_with(summary.substr(0, summary.find(' ')))) return false;
  for (; !summary.empty(); take_call_token(summary))
    if (starts_with_call_pattern(summary, pattern)) return true;
  return pattern.empty();
}

std::string pattern_of_call(std::string_view name) {
  constexpr std::size_t longest = 60;  // tells SQL statements and scripts apart, and fits a table
  std::string pattern;
  while (!name.empty() && (pattern.size() < longest || !name.starts_with(' '))) {
    const std::string_view token = take_call_token(name);
    pattern += token.find_first_of("0123456789") == std::string_view::npos ? token : "*";
  }
  return pattern;
}

std::vector<std::string_view> words_of_call(std::string_view text) {
  std::vector<std::string_view> words;
  while (!text.empty()) {
    const std::string_view token = take_call_token(text);
    const std::size_t first = token.find_first_not_of(".-");
    if (length_of_first_word(token) > 0 && first != std::string_view::npos)
      words.push_back(token.substr(first, token.find_last_not_of(".-") + 1 - first));
  }
  return words;
}

}  // namespace faultline
