#include "check/history/read/member_names.hpp"

#include <algorithm>
#include <string>
#include <vector>

namespace faultline::history {
namespace {

constexpr std::string_view words_of_keys =
    " k key keys reg register obj object item entity resource path file var variable cell slot row doc document record "
    "account user addr address location name queue topic lock counter set table bucket partition shard pk "
    "tenant namespace ";
/// docs/reference/history-formats.md lists these.
constexpr std::string_view words_of_circumstances =
    " node host server replica leader via src dest client process thread worker index seq op req request msg trace "
    "error debug retry retries attempt latency duration lag timeout term version revision size count ";
constexpr std::string_view words_behind_main_word = " id name no num s sec ms us ns bytes ";

bool has_name_word(std::string_view words, const std::string& word) {
  return words.find(" " + word + " ") != words.npos;
}

/// The last word in lower case, without an id or a unit behind it: "node" of "db/nodeId". The word "time"
/// counts in any place.
std::string main_word_of(std::string_view name) {
  std::vector<std::string> words;
  bool is_in_word = false, follows_small = false;
  for (const char c : name) {
    const bool is_small = c >= 'a' && c <= 'z', is_capital = c >= 'A' && c <= 'Z';
    if ((is_small || is_capital) && (!is_in_word || (is_capital && follows_small))) words.emplace_back();
    if (is_small || is_capital) words.back() += is_small ? c : static_cast<char>(c - 'A' + 'a');
    is_in_word = is_small || is_capital;
    follows_small = is_small;
  }
  if (std::ranges::count(words, "time") > 0) return "time";
  if (words.size() > 1 && has_name_word(words_behind_main_word, words.back())) words.pop_back();
  return words.empty() ? "" : words.back();
}

}  // namespace

NameHint hint_of_name(std::string_view name) {
  const std::string word = main_word_of(name);
  if (has_name_word(words_of_keys, word)) return NameHint::Key;
  return has_name_word(words_of_circumstances, word) ? NameHint::Circumstance : NameHint::None;
}

}  // namespace faultline::history
