// expected_responses.hpp: the responses that would have kept a history linearizable.
#pragma once
#include <string>

#include "check/history/linearizable.hpp"

namespace faultline::history {

/// What the blocked operation could have returned, as the end of a sentence: "; expected 1 or 2". Empty if unknown.
std::string expected_responses(const Obstacle&);

}  // namespace faultline::history
