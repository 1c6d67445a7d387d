#include "explain/html/story/html_timeline.hpp"

#include <algorithm>

#include "check/machines/default_checks.hpp"
#include "explain/html/story/elections.hpp"
#include "explain/html/story/story_lines.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain {
namespace {
using namespace std::chrono_literals;

/// How much the diagram shows around an entry: a few round trips at the usual latencies of 1 to 10 ms.
struct Margins {
  Duration before, after;
};
constexpr Margins toward_effects{30ms, 120ms}, toward_causes{45ms, 25ms};
constexpr std::size_t longest_error = 200;

class HtmlRenderer {
 public:
  HtmlRenderer(const Run& run, Time end, std::vector<StoryLine>& lines) : run_(run), end_(end), lines_(lines) {}

  /// A fault's sentence states its duration, so recoveries are omitted.
  void render(const Timeline& timeline) {
    const auto has = [&](Topic topic) { return std::ranges::contains(timeline, topic, &Entry::topic); };
    for (const Entry& entry : timeline) {
      if (entry.topic == Topic::Fault || entry.topic == Topic::Change || entry.topic == Topic::Assumption)
        add_fault(entry);
      if (entry.topic == Topic::Stall || entry.topic == Topic::Preemption || entry.topic == Topic::Step)
        add(entry, Tone::Clients, toward_effects);
      if (entry.topic == Topic::Violation) add_violation(entry);
      if (entry.topic == Topic::Failure && !has(Topic::Violation)) add(entry, Tone::Broken, toward_causes);
      if (entry.topic == Topic::Leader)
        story_lines::show_election(add(entry, Tone::Leader, toward_causes), {.leader = entry.process, .from = entry.at},
                                   run_.log, end_);
    }
    if (!has(Topic::Anomaly)) return;
    for (const Entry& entry : timeline)
      if (entry.topic == Topic::Operation || entry.topic == Topic::Anomaly) add_operation(entry);
  }

 private:
  std::string sentence_of(const Entry& entry) const {
    return run_.result.machine_names.capitalize(entry.text + entry.context) + ".";
  }
  void show(StoryLine& line, Time from, Time to, Margins margins) const {
    line.from = std::max(from - margins.before, Time{});
    line.to = std::min(to + margins.after, end_);
  }
  StoryLine& add(const Entry& entry, Tone tone, Margins margins, std::vector<StoryPart> parts = {}) {
    if (parts.empty()) parts = {{sentence_of(entry)}};
    lines_.push_back({.at = entry.at, .tone = tone, .parts = std::move(parts), .event = entry.event});
    if (entry.process != nobody) lines_.back().process = entry.process;
    show(lines_.back(), entry.at, entry.at, margins);
    return lines_.back();
  }

  /// Simultaneous faults and their disk losses are one event for a reader, and are kept or omitted together.
  void add_fault(const Entry& entry) {
    constexpr std::size_t most_faults = 3, most_with_changes = 8;
    const auto last = std::ranges::find(lines_.rbegin(), lines_.rend(), Tone::Fault, &StoryLine::tone);
    if (last != lines_.rend() && std::chrono::abs(entry.at - last->at) < 1ms &&
        last->parts.size() < (entry.topic == Topic::Fault ? most_faults : most_with_changes))
      last->parts.push_back({" " + sentence_of(entry)});
    else add(entry, Tone::Fault, toward_effects);
  }

  /// One event can violate several properties, which then share the sentence of the first.
  void add_violation(const Entry& entry) {
    const Finding& finding = *entry.finding;
    if (lines_.empty() || lines_.back().checks.empty() || lines_.back().event != entry.event) {
      StoryLine& line = add(entry, Tone::Broken, toward_causes, violation_parts(run_, finding));
      if (finding.violation)
        line.at = std::min(story_lines::time_of_violation(*finding.violation, run_.log.events[entry.event]), end_);
      line.to = std::max(line.to, line.at);
      constexpr std::size_t always_kept = 3;  // by keep_the_best()
      line.is_needed = violations_.size() > always_kept && &finding == violations_.front();
    }
    lines_.back().checks.push_back(finding.check);
  }

  /// An anomaly replaces the checker's sentence, which is in the headline. The narrow window keeps packets apart.
  void add_operation(const Entry& entry) {
    const auto violation = std::ranges::find_if(lines_, [&](const StoryLine& line) {
      return entry.topic == Topic::Anomaly && std::ranges::contains(line.checks, check_of_client_history);
    });
    const bool is_violation = violation != lines_.end();
    StoryLine& line = is_violation ? *violation : add(entry, Tone::Clients, {});
    line.parts = {{entry.text + (is_violation ? ". This result is impossible." : ".")}};
    line.event = entry.event;
    line.is_needed = line.is_needed || !is_violation;
    const Duration margin = std::clamp<Duration>(5 * (entry.at - entry.since), 5ms, 25ms);
    show(line, entry.since, entry.at, {margin, margin});
  }

  const Run& run_;
  const Time end_;
  std::vector<StoryLine>& lines_;
  const std::vector<const Finding*> violations_ = story_lines::violations_by_weight(run_.result);
};

}  // namespace

void add_html_lines(const Run& run, const Timeline& timeline, Time end, std::vector<StoryLine>& lines) {
  HtmlRenderer(run, end, lines).render(timeline);
}

std::vector<StoryPart> violation_parts(const Run& run, const Finding& finding) {
  const std::size_t longest = story_lines::longest_value(run.scenario);
  if (finding.violation) return story_lines::parts_of(*finding.violation, run.log, longest);
  const std::string text = readable(finding.text);
  return {{run.result.machine_names.capitalize(shortened(text, longest_error + longest)) + "."}};
}

void open_at_cause(const Run& run, Time end, Story& story) {
  const StoryLine& opening = story.lines.at(story.opening);
  const auto is_endless = [&](const StoryLine& line) { return line.span && line.span->to >= end; };
  const auto wait = std::ranges::find_if(story.lines, is_endless);
  if (wait == story.lines.end() || opening.tone == Tone::Broken || (opening.tone != Tone::Open && !is_endless(opening)))
    return;
  const Time since = wait->span->from;
  StoryLine* cause = nullptr;
  for (const auto& [number, span] : find_fault_spans(run.faults, run.log)) {
    if (span.to < end || run.result.faults.at(number).effects == 0) continue;
    for (StoryLine& line : story.lines)
      if (line.tone == Tone::Fault && line.at == span.from &&
          (!cause || std::chrono::abs(line.at - since) < std::chrono::abs(cause->at - since)))
        cause = &line;
  }
  if (!cause) return;
  cause->from = std::min(cause->from, since);
  story.opening = static_cast<std::size_t>(cause - story.lines.data());
}

}  // namespace faultline::explain
