#include "nodes/rpc/lease.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <span>

#include "sim/fault/call_pattern.hpp"

namespace faultline::rpc {
namespace {
using namespace std::chrono_literals;

std::string lower_case_lease_word(std::string_view word) {
  std::string lower(word);
  for (char& c : lower) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return lower;
}

/// A word that announces a duration.
struct LeaseWord {
  std::string_view word;
  bool has_key;   ///< before the duration
  Duration unit;  ///< unless the number names one
};
constexpr std::array<LeaseWord, 12> lease_words{{{"px", false, 1ms},
                                                 {"ex", false, 1s},
                                                 {"pexpire", true, 1ms},
                                                 {"expire", true, 1s},
                                                 {"psetex", true, 1ms},
                                                 {"setex", true, 1s},
                                                 {"ttl", false, 1s},
                                                 {"lease", false, 1s},
                                                 {"timeout", false, 1s},
                                                 {"visibility_timeout", false, 1s},
                                                 {"visibilitytimeout", false, 1s},
                                                 {"interval", false, 1s}}};

/// Reads "30", "30s", or "2" followed by "minutes". Returns 0 for anything else.
Duration duration_in_words(std::span<const std::string_view> words, Duration unit) {
  std::uint32_t number = 0;
  const auto [rest, error] = std::from_chars(words[0].begin(), words[0].end(), number);
  if (error != std::errc{}) return {};
  const std::string suffix = lower_case_lease_word(rest != words[0].end() ? std::string_view(rest, words[0].end())
                                                   : words.size() > 1     ? words[1]
                                                                          : "");
  if (suffix == "ms" || suffix.starts_with("milli")) unit = 1ms;
  else if (suffix == "m" || suffix.starts_with("min")) unit = 1min;
  else if (suffix == "h" || suffix.starts_with("hour") || suffix.starts_with("day")) return {};
  return number <= 24h / unit ? number * unit : Duration{};
}

}  // namespace

Duration lease_in_call(std::string_view request) {
  Duration longest{};
  for (const std::string_view word : words_of_call(request)) {
    const auto* const known = std::ranges::find(lease_words, lower_case_lease_word(word), &LeaseWord::word);
    if (known == lease_words.end()) continue;
    std::string_view rest(word.end(), request.end());
    if (known->has_key) rest.remove_prefix(std::min(rest.find(' ', 1), rest.size()));
    if (const auto words = words_of_call(rest); !words.empty())
      longest = std::max(longest, duration_in_words(words, known->unit));
  }
  return longest;
}

}  // namespace faultline::rpc
