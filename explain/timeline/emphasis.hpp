// emphasis.hpp: how timelines round a duration, and which violation they put first.
#pragma once
#include "run/single/run_scenario.hpp"

namespace faultline::explain::story_lines {

/// "3 s", "28.8 ms"
std::string length(Duration);
/// The violated properties. The first one is that of the headline: a safety property of the outermost module comes
/// before the others, and then the earliest one, because the later ones may follow from it. Of one event, the violation
/// that names more processes comes first.
std::vector<const Finding*> violations_by_weight(const RunResult&);

}  // namespace faultline::explain::story_lines
