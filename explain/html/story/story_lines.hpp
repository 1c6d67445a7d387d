// story_lines.hpp: how the story of a page writes times, and which of its sentences stay.
#pragma once
#include "explain/html/story/page_story.hpp"
#include "explain/timeline/emphasis.hpp"

namespace faultline::explain::story_lines {

/// "3.324 s": always in seconds, so that a reader can compare times.
std::string moment(Time);
/// "3 of 5 processes", "all 5 processes", "the process" for one of one, and "no process" for none of one.
std::string share(std::uint64_t some, std::uint64_t all, const std::string& noun);
/// The time that the violation names for the process of this step, if that is later than the step; else the time of the
/// step. They differ if the step waits for its disk.
Time time_of_violation(const Violation&, const RunLog::Event& step);
/// Removes each sentence about a new leader whose election is itself a violation.
void remove_repeated_elections(std::vector<StoryLine>& lines, const RunLog&);
/// The sentence of a violation. Its times are links to what happened then. Values are cut at `longest` bytes.
std::vector<StoryPart> parts_of(const Violation&, const RunLog&, std::size_t longest);
/// The text of an inconclusive finding as a sentence, with its values in words.
std::string why_inconclusive(const Finding&, const MachineNames&);
/// Did the clients still wait when the run ended?
bool is_to_the_end(const Outage&, const Measurements&);
/// "For 2 s no client got an answer."
std::string no_answer_in_words(const Outage&, const Measurements&);
/// The `longest` for a scenario. The last words of a real program are one value, and they tell the cause.
std::size_t longest_value(const Scenario&);

/// The number of faults and of elections, for a story that tells only some of them.
StoryLine tell_totals(const Measurements&);

/// Keeps ten sentences, in the order of their times. The outage, three violations, three faults and the sentence about
/// event `needed` stay. Then one sentence of each tone follows, a second one of each, and so on. Of one tone, those
/// come first that are closest to the first violation, or to the time `otherwise` if there is none. Sentences that
/// are StoryLine::is_needed stay beside these ten.
void keep_the_best(std::vector<StoryLine>& lines, Time otherwise, std::optional<std::size_t> needed);
/// Makes parts of the rows of each sentence; see StoryLine::rows.
void move_rows_to_parts(std::vector<StoryLine>& lines);
/// The sentence that the headline is about. `check` is the property of the headline, or empty. `lie` is the event of a
/// headline that tells no violation, such as a lie.
std::size_t find_opening(const std::vector<StoryLine>& lines, const std::string& check, std::optional<std::size_t> lie);

}  // namespace faultline::explain::story_lines
