// state_changes.hpp: finds the places where two states differ.
#pragma once
#include <string_view>
#include <vector>

#include "explain/timeline/run_log.hpp"

namespace faultline::explain {

/// Returns replacements that make the JSON text `now` of `before`, if they are made one after the other.
std::vector<RunLog::StateChange> changes_of_state(std::string_view before, std::string_view now);

}  // namespace faultline::explain
