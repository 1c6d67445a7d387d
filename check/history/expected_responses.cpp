#include "check/history/expected_responses.hpp"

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

}  // namespace faultline::history
