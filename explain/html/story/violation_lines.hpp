// violation_lines.hpp: adds values and losses to the sentences of a page that tell violations.
#pragma once
#include "explain/html/story/page_story.hpp"

namespace faultline::explain {

/// Puts the notes of each violation below its sentence, each note only once. If the values have a summary, such as "The
/// value of the counter fell from 115 to 23.", that becomes the headline, and the page opens at its sentence. Call it
/// when the lines of the story are chosen.
void add_notes_to_violations(const Loaded&, const RunResult&, const RunLog&, Story&);

}  // namespace faultline::explain
