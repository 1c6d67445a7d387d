#include "explain/html/story/violation_lines.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "explain/html/story/story_lines.hpp"
#include "explain/timeline/steps.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain {
namespace {

/// The violation whose sentence the line has.
const Finding* find_violation_of_line(const StoryLine& line, const RunResult& result, const RunLog& log) {
  if (line.checks.empty()) return nullptr;
  const auto found = std::ranges::find_if(result.findings, [&](const Finding& f) {
    return f.verdict == Verdict::Violated && f.check == line.checks.front() && line.event == log.event_of(f.record);
  });
  return found == result.findings.end() ? nullptr : &*found;
}

/// Makes a sentence of the summary, whose diagram shows the values. It is at the last of them, so it is a new line
/// unless that is the event of the violation. Returns its position, to which the notes have moved.
std::size_t tell_summary(const RunLog& log, std::size_t violated, std::vector<violation::Notes>& notes,
                         std::vector<StoryLine>& lines) {
  constexpr Duration margin = std::chrono::milliseconds(20);
  const std::string sentence = capitalized(notes[violated].summary) + ".";
  std::size_t first = *lines[violated].event, last = first, position = violated;
  for (const violation::Note& value : notes[violated].values) {
    first = std::min(first, value.event);
    last = std::max(last, value.event);
  }
  const RunLog::Event& shown = log.events[last];
  if (last == lines[violated].event) {
    lines[position].parts.front().text.insert(0, sentence + " ");
  } else {
    const auto later = std::ranges::upper_bound(lines, shown.at, {}, &StoryLine::at);
    position = std::max(static_cast<std::size_t>(later - lines.begin()), violated + 1);
    const auto offset = static_cast<std::ptrdiff_t>(position);
    lines.insert(lines.begin() + offset, {.at = shown.at,
                                          .tone = Tone::Broken,
                                          .parts = {{sentence}},
                                          .event = last,
                                          .process = shown.process,
                                          .checks = lines[violated].checks});
    violation::Notes moved = std::exchange(notes[violated], {});
    notes.insert(notes.begin() + offset, std::move(moved));
  }
  const Time from = log.events[first].at;
  lines[position].from = from - std::min(margin, from.time_since_epoch());
  lines[position].to = std::max(lines[position].at, std::min(shown.at + margin, log.events.back().at));
  return position;
}

}  // namespace

void add_notes_to_violations(const Loaded& loaded, const RunResult& result, const RunLog& log, Story& story) {
  if (story.lines.empty()) return;
  std::vector<violation::Notes> notes(story.lines.size());
  for (std::size_t i = 0; i < notes.size(); ++i)
    if (const Finding* violated = find_violation_of_line(story.lines[i], result, log))
      notes[i] = notes_on(*violated, loaded, result, log, story_lines::moment);

  const auto summed_up = std::ranges::find_if(notes, [](const auto& one) { return !one.summary.empty(); });
  if (summed_up != notes.end()) {
    story.headline = capitalized(summed_up->summary) + ".";
    story.opening = tell_summary(log, static_cast<std::size_t>(summed_up - notes.begin()), notes, story.lines);
  }
  std::set<std::pair<std::size_t, std::string>> told;
  const auto add_rows = [&](std::size_t line) {
    for (const violation::Note& note : notes[line].in_order())
      if (told.emplace(note.event, note.text).second)
        story.lines[line].rows.push_back(
            {story_lines::moment(log.events[note.event].at), capitalized(note.text) + ".", note.event});
  };
  add_rows(story.opening);
  for (std::size_t line = 0; line < notes.size(); ++line) add_rows(line);
}

}  // namespace faultline::explain
