#include "check/history/read/vocabulary.hpp"

namespace faultline::history::vocabulary {

std::vector<std::string> split_words(std::string_view text) {
  std::vector<std::string> words(1);
  for (const char c : text) {
    if (c >= 'A' && c <= 'Z') words.back() += static_cast<char>(c - 'A' + 'a');
    else if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (c & 0x80) != 0) words.back() += c;
    else if (!words.back().empty()) words.emplace_back();
  }
  if (words.back().empty()) words.pop_back();
  return words;
}

std::string joined_words(std::string_view text) {
  std::string joined;
  for (const std::string& word : split_words(text)) joined += word;
  return joined;
}

bool is_success(std::string_view text, unsigned uses) {
  const std::string word = joined_words(text);
  if ((uses & Status) != 0 && word.starts_with(success_stem)) return true;
  return std::ranges::any_of(successes, [&](const SuccessWord& s) { return s.word == word && (s.uses & uses) != 0; });
}

}  // namespace faultline::history::vocabulary
