// cycle_story.hpp: a cycle of transactions, for people.
#pragma once
#include <string>

#include "check/history/history.hpp"
#include "check/history/isolation/dependency_graph.hpp"

namespace faultline::history {

/// The transactions of a cycle, and why each one comes before the next. Each line ends with a newline.
std::string story_of(const History&, const Cycle&);
/// The contradiction with which story_of() ends. Empty if the cycle is too long to be shown in full.
std::string conclusion_of(const Cycle&);
/// The name that Adya and the authors of Elle gave a cycle, such as "G-single-realtime".
std::string cycle_name(const Cycle&);

}  // namespace faultline::history
