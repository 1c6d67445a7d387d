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

/// A word that announces a duration, which follows after `distance` words.
struct LeaseWord {
  std::string_view word;
  std::size_t distance;
  Duration unit;  ///< unless the number names one
};
constexpr std::array<LeaseWord, 12> lease_words{{{"px", 1, 1ms},
                                                 {"ex", 1, 1s},
                                                 {"pexpire", 2, 1ms},
                                                 {"expire", 2, 1s},
                                                 {"psetex", 2, 1ms},
                                                 {"setex", 2, 1s},
                                                 {"ttl", 1, 1s},
                                                 {"lease", 1, 1s},
                                                 {"timeout", 1, 1s},
                                                 {"visibility_timeout", 1, 1s},
                                                 {"visibilitytimeout", 1, 1s},
                                                 {"interval", 1, 1s}}};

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
  const std::vector<std::string_view> words = words_of_call(request);
  Duration longest{};
  for (std::size_t i = 0; i < words.size(); ++i) {
    const auto* const known = std::ranges::find(lease_words, lower_case_lease_word(words[i]), &LeaseWord::word);
    if (known != lease_words.end() && i + known->distance < words.size())
      longest = std::max(longest, duration_in_words(std::span(words).subspan(i + known->distance), known->unit));
  }
  return longest;
}

}  // namespace faultline::rpc
