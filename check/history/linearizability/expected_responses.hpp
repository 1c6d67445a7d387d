// expected_responses.hpp: the responses that would have kept a history linearizable.
#pragma once
#include <string>

#include "check/history/linearizability/linearizable.hpp"

namespace faultline::history {

/// What the blocked operation could have returned, as the end of a sentence: "; expected 1 or 2". Empty if unknown.
std::string expected_responses(const Obstacle&);
/// The same with late_difference().
std::string expected_responses(const Obstacle&, const Operation& blocked);

/// For long values, whose beginnings in a message would look the same: " (first difference: ... 8 9] and ... 8])".
/// Empty if they differ early.
std::string late_difference(std::string_view one, std::string_view other);

}  // namespace faultline::history
