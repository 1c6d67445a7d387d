// lies.hpp: finds the first lie of each Byzantine process in a run, for the story of its page.
#pragma once
#include "explain/html/story/page_story.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline::explain {

struct ToldLie {
  std::size_t event;      ///< the lie arrives
  std::string sentence;   ///< names the liar, the receiver and the field
  std::string caption{};  ///< the sentence above the two versions
  std::vector<StoryRow> versions{};
};
/// In the order of their times. A process that exists twice lies if its copies put different texts into their n-th
/// messages of one type.
std::vector<ToldLie> first_lies(const RunLog&, const Processes&);

}  // namespace faultline::explain
