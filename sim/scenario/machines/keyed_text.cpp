#include "sim/scenario/machines/keyed_text.hpp"

#include <algorithm>

namespace faultline {
namespace {

constexpr std::string_view key_placeholder = "{key}";
constexpr std::string_view ends_of_word = " \t\r\"";

/// A key is the same wherever it stands in its pattern, so it has no quotes and no final punctuation.
std::string bare_key(std::string_view key) {
  key.remove_prefix(std::min(key.find_first_not_of("\"'"), key.size()));
  return std::string(key.substr(0, key.find_last_not_of("\"'.,;:!)]}") + 1));
}

/// The word that begins at `begin`. A quote may open it.
std::string_view word_from(std::string_view line, std::size_t begin) {
  if (line.substr(begin).starts_with('"')) ++begin;
  return line.substr(begin, line.find_first_of(ends_of_word, begin) - begin);
}

std::optional<KeyedMatch> find_key_before(std::string_view after, std::string_view line) {
  for (std::size_t end = line.find(after, 1); end != line.npos; end = line.find(after, end + 1)) {
    const std::size_t last = line[end - 1] == '"' && end > 1 ? end - 2 : end - 1;
    const std::size_t begin = line.find_last_of(ends_of_word, last) + 1;  // 0 if there is none
    if (begin <= last) return KeyedMatch{begin, bare_key(line.substr(begin, last + 1 - begin))};
  }
  return {};
}

}  // namespace

bool has_key_placeholder(std::string_view text) { return text.find(key_placeholder) != text.npos; }

std::optional<KeyedMatch> find_keyed_text(std::string_view text, std::string_view line) {
  const std::string_view before = text.substr(0, text.find(key_placeholder));
  if (before == text) return line.contains(text) ? std::optional(KeyedMatch{line.find(text)}) : std::nullopt;
  const std::string_view after = text.substr(before.size() + key_placeholder.size());
  if (before.empty() && !after.empty()) return find_key_before(after, line);
  std::optional<KeyedMatch> of_several_words;  // "node {key} leads" finds 5 in "node 1: node 5 leads"
  for (std::size_t at = line.find(before); at != line.npos; at = line.find(before, at + 1)) {
    const std::size_t begin = at + before.size();
    const std::size_t end = line.find(after, begin + 1);
    if (end == line.npos) break;
    const std::string key = bare_key(after.empty() ? word_from(line, begin) : line.substr(begin, end - begin));
    if (key.empty()) continue;
    if (key.find_first_of(" \t") == key.npos) return KeyedMatch{at, key};
    of_several_words = KeyedMatch{at, key};
  }
  return of_several_words;
}

}  // namespace faultline
