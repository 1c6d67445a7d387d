#include "check/history/linearizability/expected_responses.hpp"

#include <algorithm>
#include <set>

#include "sim/scenario/json_text.hpp"

namespace faultline::history {

std::string expected_responses(const Obstacle& obstacle) {
  constexpr std::size_t most_responses = 3;
  std::set<std::string> seen;
  std::string text;
  for (const Possible& possible : obstacle.possible)
    if (seen.insert(possible.response).second && seen.size() <= most_responses)
      text += (text.empty() ? "; expected " : " or ") + json_text::shorten(possible.response, 60);
  const bool is_complete = seen.size() <= most_responses && obstacle.states == obstacle.possible.size();
  return text.empty() || is_complete ? text : text + ", for example";
}

std::string expected_responses(const Obstacle& obstacle, const Operation& blocked) {
  if (obstacle.possible.empty()) return "";
  return expected_responses(obstacle) + late_difference(to_text(blocked.result), obstacle.possible.front().response);
}

std::string late_difference(std::string_view one, std::string_view other) {
  constexpr std::size_t always_shown = 45, context = 15;  // messages cut values at 60 characters
  const auto same = static_cast<std::size_t>(std::ranges::mismatch(one, other).in1 - one.begin());
  if (same < always_shown || one == other) return "";
  std::size_t from = one.find(' ', same - context);
  if (from >= same) from = same - context;
  while (from > 0 && (static_cast<unsigned char>(one[from]) & 0xc0U) == 0x80) --from;  // inside a character
  const auto excerpt = [&](std::string_view text) {
    return "..." + json_text::shorten(text.substr(from), 3 * context);
  };
  return " (first difference: " + excerpt(one) + " and " + excerpt(other) + ")";
}

}  // namespace faultline::history
