#include "machines/rpc/lease.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <span>

#include "machines/rpc/summary.hpp"
#include "sim/fault/call_pattern.hpp"

namespace faultline::rpc {
namespace {
using namespace std::chrono_literals;

/// A word that announces a duration.
struct LeaseWord {
  std::string_view word;
  bool has_key;   ///< before the duration
  Duration unit;  ///< unless the number names one
};
constexpr std::array<LeaseWord, 12> lease_words{{{"PX", false, 1ms},
                                                 {"EX", false, 1s},
                                                 {"PEXPIRE", true, 1ms},
                                                 {"EXPIRE", true, 1s},
                                                 {"PSETEX", true, 1ms},
                                                 {"SETEX", true, 1s},
                                                 {"TTL", false, 1s},
                                                 {"LEASE", false, 1s},
                                                 {"TIMEOUT", false, 1s},
                                                 {"VISIBILITY_TIMEOUT", false, 1s},
                                                 {"VISIBILITYTIMEOUT", false, 1s},
                                                 {"INTERVAL", false, 1s}}};

/// Reads "30", "30s", or "2" followed by "minutes". Returns 0 for anything else.
Duration duration_in_words(std::span<const std::string_view> words, Duration unit) {
  std::uint32_t number = 0;
  const auto [rest, error] = std::from_chars(words[0].begin(), words[0].end(), number);
  if (error != std::errc{}) return {};
  const std::string suffix = in_upper_case(rest != words[0].end() ? std::string_view(rest, words[0].end())
                                           : words.size() > 1     ? words[1]
                                                                  : "");
  if (suffix == "MS" || suffix.starts_with("MILLI")) unit = 1ms;
  else if (suffix == "M" || suffix.starts_with("MIN")) unit = 1min;
  else if (suffix == "H" || suffix.starts_with("HOUR") || suffix.starts_with("DAY")) return {};
  return number <= 24h / unit ? number * unit : Duration{};
}

}  // namespace

Duration lease_in_call(std::string_view request) {
  Duration longest{};
  for (const std::string_view word : words_of_call(request)) {
    const auto* const known = std::ranges::find(lease_words, in_upper_case(word), &LeaseWord::word);
    if (known == lease_words.end()) continue;
    std::string_view rest(word.end(), request.end());
    if (known->has_key) rest.remove_prefix(std::min(rest.find(' ', 1), rest.size()));
    if (const auto words = words_of_call(rest); !words.empty())
      longest = std::max(longest, duration_in_words(words, known->unit));
  }
  return longest;
}

}  // namespace faultline::rpc
