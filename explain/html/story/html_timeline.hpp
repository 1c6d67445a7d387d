// html.hpp: renders a timeline as the sentences of the HTML report, each with a window of the diagram.
#pragma once
#include "explain/html/story/page_story.hpp"
#include "explain/timeline/timeline.hpp"

namespace faultline::explain {

/// Appends the sentences for the entries. Windows stop at `end`, the end of the run.
void add_html_lines(const Run&, const Timeline&, Time end, std::vector<StoryLine>&);

/// The sentence of a violation, whose times link to their events.
std::vector<StoryPart> violation_parts(const Run&, const Finding&);

/// If the report would open at a wait that never ends, opens it at the closest fault that never ends either. The window
/// of such a wait is the rest of the run, in which no message can be read.
void open_at_cause(const Run&, Time end, Story&);

}  // namespace faultline::explain
