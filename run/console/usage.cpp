#include "run/console/usage.hpp"

#include <charconv>

namespace faultline {

std::optional<std::uint64_t> number_from(std::string_view text) {
  std::uint64_t n = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), n);
  if (text.empty() || error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return n;
}

std::pair<std::uint64_t, std::uint64_t> seeds_from(const std::string& text) {
  const auto dots = text.find("..");
  const auto first = number_from(text.substr(0, dots));
  const auto last = number_from(dots == text.npos ? "" : text.substr(dots + 2));
  require(first && last && *first <= *last,
          "--seeds takes the first and the last seed, such as 1..1000, found \"" + text + "\"");
  require(*last - *first < std::uint64_t{1} << 53, "--seeds takes at most 2^53 seeds, found \"" + text + "\"");
  return {*first, *last};
}

}  // namespace faultline
