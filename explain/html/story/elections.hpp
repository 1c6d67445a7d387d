// elections.hpp: what the diagram shows for the sentence about an election.
#pragma once
#include "explain/html/story/page_story.hpp"

namespace faultline::explain::story_lines {

/// Lets the line point at the election. Its window then begins just before the time-out whose messages led there, if
/// there was one. `end` is that of the run.
void show_election(StoryLine&, const Leadership&, const RunLog&, Time end);

/// The line that shows how the outage of line `outage` ended: the last election during it, or else this line. In the
/// window of a whole outage, an election would be too narrow to read.
std::size_t find_end_of_outage(const std::vector<StoryLine>&, std::size_t outage, const RunLog&);

}  // namespace faultline::explain::story_lines
