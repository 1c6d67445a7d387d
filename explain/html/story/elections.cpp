#include "explain/html/story/elections.hpp"

#include <algorithm>

namespace faultline::explain::story_lines {

/// The time from the nearest timer among the causes of the line's event to the line. 0 if there is no such timer.
static Duration length_of_campaign(const StoryLine& line, const RunLog& log) {
  if (!log.packets.empty()) return {};  // a machine also goes on by timers
  for (std::size_t at = line.event.value_or(RunLog::no_event); at != RunLog::no_event; at = log.events[at].cause)
    if (log.events[at].kind == Kind::Fire) return std::max(line.at - log.events[at].at, Duration{});
  return {};
}

void show_election(StoryLine& line, const Leadership& l, const RunLog& log, Time end) {
  line.event = log.event_at(l.leader, l.from);
  line.process = l.leader;
  const Duration campaign = length_of_campaign(line, log);
  if (campaign == Duration{}) return;
  line.from = std::max(l.from - campaign - campaign / 8, Time{});
  line.to = std::min(l.from + campaign / 3, end);
}

std::size_t find_end_of_outage(const std::vector<StoryLine>& lines, std::size_t outage, const RunLog& log) {
  const auto& span = lines[outage].span;
  if (!span || lines[outage].tone != Tone::Clients) return outage;
  std::size_t found = outage;
  const Time middle = span->from + (span->to - span->from) / 2;  // an earlier election has not ended it
  for (std::size_t i = outage; i < lines.size() && lines[i].at <= span->to; ++i)
    if (lines[i].tone == Tone::Leader && lines[i].at >= middle && length_of_campaign(lines[i], log) > Duration{})
      found = i;
  return found;
}

}  // namespace faultline::explain::story_lines
