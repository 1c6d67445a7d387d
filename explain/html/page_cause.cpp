#include "explain/html/page_cause.hpp"

#include <algorithm>

#include "explain/timeline/selection.hpp"
#include "explain/timeline/stack_text.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain {
namespace {

std::string with_period(const std::string& sentence) { return sentence.ends_with('.') ? sentence : sentence + "."; }

/// Returns the position of the entry's line, which is new unless the story has one for its event.
std::size_t line_of_entry(const Run& run, const Entry& entry, Story& story) {
  constexpr Duration margin = std::chrono::milliseconds(8);  // a few round trips
  std::vector<StoryLine>& lines = story.lines;
  const auto known =
      std::ranges::find_if(lines, [&](const StoryLine& l) { return l.event == entry.event && l.at == entry.at; });
  if (known != lines.end()) return static_cast<std::size_t>(known - lines.begin());
  const auto next = std::ranges::find_if(lines, [&](const StoryLine& line) {
    return line.at > entry.at || (line.at == entry.at && line.event > entry.event);
  });
  const auto position = static_cast<std::size_t>(next - lines.begin());
  lines.insert(next, {.at = entry.at,
                      .tone = Tone::Clients,
                      .parts = {{run.result.machine_names.capitalize(with_period(entry.text + entry.context))}},
                      .from = std::max(entry.at - margin, Time{}),
                      .to = std::min(entry.at + margin, run.log.events.back().at),
                      .event = entry.event,
                      .process = entry.process == nobody ? std::nullopt : std::optional(entry.process)});
  if (position <= story.opening) ++story.opening;
  return position;
}

}  // namespace

void add_cause(const Run& run, const DecisiveStep* decisive, Story& story) {
  for (const TimelineStep& step : select_steps(run))
    for (const Entry& entry : step) {
      if (entry.topic != Topic::Evidence && !entry.stack) continue;
      StoryLine& line = story.lines[line_of_entry(run, entry, story)];
      if (!entry.stack) continue;
      for (const std::string& frame : brief_stack(*entry.stack)) line.parts.push_back({"\n\t" + frame});
    }
  if (!decisive || !decisive->is_sharp()) return;
  story.opening = line_of_entry(run, *decisive->step, story);
  StoryLine& line = story.lines[story.opening];
  line.parts.insert(line.parts.begin(), {"The decisive step: "});
  const std::vector<std::string> sentences = sentences_of(*decisive);
  constexpr std::size_t longest = 170;  // six lines of the narrow column
  for (const std::string& sentence : std::span(sentences).subspan(1))
    line.parts.push_back({"\n\t" + capitalized(with_period(shortened(sentence, longest)))});
}

}  // namespace faultline::explain
