#include "sim/scenario/keyed_text.hpp"

namespace faultline {
namespace {

constexpr std::string_view key_placeholder = "{key}";
constexpr std::string_view ends_of_word = " \t\r\"";

/// The word that begins at `begin`, without the punctuation after it. A quote may open it.
std::string_view word_from(std::string_view line, std::size_t begin) {
  if (line.substr(begin).starts_with('"')) ++begin;
  const std::string_view word = line.substr(begin, line.find_first_of(ends_of_word, begin) - begin);
  return word.substr(0, word.find_last_not_of(".,;:!)]}") + 1);
}

std::optional<KeyedMatch> find_key_before(std::string_view after, std::string_view line) {
  for (std::size_t end = line.find(after, 1); end != line.npos; end = line.find(after, end + 1)) {
    const std::size_t last = line[end - 1] == '"' && end > 1 ? end - 2 : end - 1;
    const std::size_t begin = line.find_last_of(ends_of_word, last) + 1;  // 0 if there is none
    if (begin <= last) return KeyedMatch{begin, std::string(line.substr(begin, last + 1 - begin))};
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
    const std::string_view key = after.empty() ? word_from(line, begin) : line.substr(begin, end - begin);
    if (key.empty()) continue;
    if (key.find_first_of(" \t") == key.npos) return KeyedMatch{at, std::string(key)};
    of_several_words = KeyedMatch{at, std::string(key)};
  }
  return of_several_words;
}

}  // namespace faultline
