#include "check/history/read/member_names.hpp"

#include "check/history/read/vocabulary.hpp"

namespace faultline::history {
namespace {

/// Separates camel case and drops all but letters: "db node Id " for "db/nodeId2".
std::string spaced_name(std::string_view name) {
  const auto is_lower = [](char c) { return c >= 'a' && c <= 'z'; };
  std::string spaced;
  for (const char c : name) {
    const bool is_upper = c >= 'A' && c <= 'Z';
    if (is_upper && !spaced.empty() && is_lower(spaced.back())) spaced += ' ';
    spaced += is_upper || is_lower(c) ? c : ' ';
  }
  return spaced;
}

}  // namespace

NameHint hint_of_name(std::string_view name) {
  std::vector<std::string> words = vocabulary::split_words(spaced_name(name));
  if (words.empty() || std::ranges::contains(words, "time")) return NameHint::None;
  if (words.size() > 1 && vocabulary::contains(vocabulary::suffixes, words.back())) words.pop_back();
  if (vocabulary::contains(vocabulary::keys, words.back())) return NameHint::Key;
  return vocabulary::contains(vocabulary::annotations, words.back()) ? NameHint::Circumstance : NameHint::None;
}

}  // namespace faultline::history
