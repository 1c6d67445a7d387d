#include "explain/html/story/story_lines.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "explain/html/story/values.hpp"
#include "explain/summary/report.hpp"
#include "run/console/console.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain::story_lines {

constexpr std::size_t most_lines = 10, most_violations = 4;

std::string moment(Time at) {
  const auto milliseconds = std::chrono::round<std::chrono::milliseconds>(at.time_since_epoch()).count();
  const std::string digits = std::to_string(1000 + milliseconds % 1000).substr(1);
  return std::to_string(milliseconds / 1000) + "." + digits + " s";
}

std::string share(std::uint64_t some, std::uint64_t all, const std::string& noun) {
  if (all == 1) return (some == 1 ? "the " : "no ") + noun;
  return (some == all ? "all " : grouped(some) + " of ") + counted(all, noun);
}

Time time_of_violation(const Violation& violation, const RunLog::Event& step) {
  std::optional<ProcessId> process;
  for (const Detail& value : violation.values) {
    if (const auto* p = std::get_if<ProcessId>(&value)) process = *p;
    const auto* at = std::get_if<Time>(&value);
    if (at != nullptr && process == step.process && *at > step.at) return *at;
  }
  return step.at;
}

void remove_repeated_elections(std::vector<StoryLine>& lines, const RunLog& log) {
  std::set<std::pair<ProcessId, Time>> told;
  for (const StoryLine& line : lines) {
    if (line.tone != Tone::Broken || !line.event || !line.process) continue;
    told.emplace(*line.process, log.events[*line.event].at);
    told.emplace(*line.process, line.at);
  }
  std::erase_if(lines, [&](const StoryLine& line) {
    return line.tone == Tone::Leader && line.process && told.contains({*line.process, line.at});
  });
}

bool is_to_the_end(const Outage& o, const Measurements& m) { return !o.ended && o.to >= m.end; }

std::string no_answer_in_words(const Outage& o, const Measurements& m) {
  if (is_to_the_end(o, m)) return "No client got a response in the last " + length(o.length()) + " of the run.";
  return "For " + length(o.length()) + " no client got a response.";
}

std::size_t longest_value(const Scenario& scenario) { return system_of(scenario).words().longest_value; }

std::vector<StoryPart> parts_of(const Violation& violation, const RunLog& log, std::size_t longest) {
  std::vector<StoryPart> parts(1);
  std::optional<ProcessId> process;
  std::string_view rest = violation.text;
  for (const Detail& value : violation.values) {
    const std::size_t place = rest.find("{}");
    parts.back().text += rest.substr(0, place);
    rest.remove_prefix(std::min(rest.size(), place + 2));
    if (const auto* p = std::get_if<ProcessId>(&value)) process = *p;
    if (const auto* at = std::get_if<Time>(&value)) {
      const auto event = process ? log.event_at(*process, *at) : std::nullopt;
      if (!event) parts.back().text += moment(*at);
      else parts.insert(parts.end(), {StoryPart{moment(*at), event}, StoryPart{}});
    } else {
      constexpr std::size_t longest_words = 200;  // the last value may be the rest of the sentence
      const std::string text = text_of(value);
      const bool is_words = rest.empty() && !is_json(text);
      const std::string words =
          violation.omits_types && text.starts_with('{') ? families::bare_value(text) : value_in_words(text);
      parts.back().text += shortened(words, is_words ? std::max(longest, longest_words) : longest);
    }
  }
  parts.back().text += rest;
  const bool may_begin_with_program = log.operations && std::string_view(violation.text).starts_with("{}");
  if (!may_begin_with_program) parts.front().text = capitalized(parts.front().text);
  parts.back().text += ".";
  return parts;
}

std::string why_inconclusive(const Finding& finding, const MachineNames& names) {
  std::string text = finding.text;
  if (finding.violation && finding.remarks) {
    Violation violation = *finding.violation;
    for (Detail& value : violation.values)
      if (auto* json = std::get_if<std::string>(&value); json && json->starts_with('{'))
        *json = shortened(value_in_words(*json), 60);
    text = violation.sentence() + *finding.remarks;
  }
  constexpr std::size_t longest = 260;
  text = readable(text);
  return names.capitalize(text.size() > longest ? shortened(text, longest) : text + ".");
}

StoryLine tell_totals(const Measurements& m) {
  std::string text = "The timeline is abridged. In total, the run had ";
  text += m.faults.empty() ? "no fault" : counted(m.faults.size(), "fault");
  if (m.leaderships.size() > 1) text += ", and a leader was elected " + counted(m.leaderships.size(), "time");
  Time last = m.leaderships.empty() ? Time{} : m.leaderships.back().from;
  for (const auto& fault : m.faults) last = std::max(last, fault.first);
  const Duration margin = std::chrono::milliseconds(50);
  return {.at = last,
          .tone = Tone::Clients,
          .parts = {{text + "."}},
          .from = last - std::min(margin, last.time_since_epoch()),
          .to = std::min(last + margin, m.end),
          .is_needed = true};
}

/// At one time a fault comes first, and the verdict last.
static int place_at_one_time(const StoryLine& line) {
  if (line.tone == Tone::Fault) return 0;
  if (line.is_needed) return 2;
  return line.tone == Tone::Open || line.tone == Tone::Result ? 3 : 1;
}

void keep_the_best(std::vector<StoryLine>& lines, Time otherwise, std::optional<std::size_t> needed) {
  std::ranges::stable_sort(lines, {}, &StoryLine::at);
  const auto broken = std::ranges::find(lines, Tone::Broken, &StoryLine::tone);
  const Time focus = broken != lines.end() ? broken->at : otherwise;
  std::ranges::stable_sort(lines, {}, [&](const StoryLine& line) { return std::chrono::abs(line.at - focus); });
  const auto room = most_lines + static_cast<std::size_t>(std::ranges::count(lines, true, &StoryLine::is_needed));
  std::map<Tone, std::size_t> counts;
  std::multimap<std::pair<std::size_t, Tone>, StoryLine> ranked;
  for (StoryLine& line : lines) {
    const std::size_t number = ++counts[line.tone];
    if (line.tone == Tone::Broken && number > most_violations && !line.is_needed) continue;
    const bool stays =
        line.span || line.is_needed || (needed && line.event == needed) || (number <= 3 && line.tone <= Tone::Fault);
    ranked.emplace(std::pair(stays ? 0 : number, line.tone), std::move(line));
  }
  lines.clear();
  for (auto& [_, line] : ranked)
    if (lines.size() < room) lines.push_back(std::move(line));
  std::ranges::stable_sort(lines, {},
                           [](const StoryLine& line) { return std::pair(line.at, place_at_one_time(line)); });
}

void move_rows_to_parts(std::vector<StoryLine>& lines) {
  for (StoryLine& line : lines) {
    for (const StoryRow& row : line.rows) line.parts.push_back({"\n" + row.label + "\t" + row.value, row.event});
    line.rows.clear();
  }
}

std::size_t find_opening(const std::vector<StoryLine>& lines, const std::string& check,
                         std::optional<std::size_t> lie) {
  const auto find = [&](const auto& test) -> std::optional<std::size_t> {
    const auto line = std::ranges::find_if(lines, test);
    if (line == lines.end()) return {};
    return static_cast<std::size_t>(line - lines.begin());
  };
  const auto has = [](Tone tone) { return [tone](const StoryLine& line) { return line.tone == tone; }; };
  if (const auto line = find([&](const StoryLine& l) { return std::ranges::count(l.checks, check) > 0; })) return *line;
  if (const auto line = find(has(Tone::Broken))) return *line;
  if (const auto line = find([&](const StoryLine& l) { return lie && l.event == lie && l.span; })) return *line;
  if (const auto line = find(has(Tone::Open))) return *line;
  if (const auto line = find([&](const StoryLine& l) { return lie && l.event == lie; })) return *line;
  if (const auto line = find([](const StoryLine& l) { return l.span.has_value(); })) return *line;
  return find(has(Tone::Fault)).value_or(0);
}

}  // namespace faultline::explain::story_lines
