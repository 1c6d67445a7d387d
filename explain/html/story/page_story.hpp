// page_story.hpp: tells a run in a few sentences, for the page that shows it.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "explain/timeline/run_log.hpp"
#include "run/single/run_scenario.hpp"
#include "sim/fault/fault.hpp"

namespace faultline::explain {

/// What a sentence is about. The page gives each tone a colour. If there are too many sentences, those with the last
/// tones go first.
enum class Tone : std::uint8_t { Broken, Open, Fault, Leader, Result, Clients };

/// A part of a sentence. With `event` it is a link to that event.
struct StoryPart {
  std::string text;
  std::optional<std::size_t> event{};
};

/// A row of a small table below a sentence. With `event` its value is a link to that event.
struct StoryRow {
  std::string label, value;
  std::optional<std::size_t> event{};
};

/// A time that a sentence speaks of, such as an outage.
struct StorySpan {
  Time from{}, to{};
  std::string text;
};

/// A picture of an overlay. Each place on the ring is a fraction of a turn.
struct StoryRing {
  std::vector<double> places;                      ///< of the processes, or of a sample
  std::vector<std::pair<ProcessId, double>> path;  ///< of a lookup, from its client to the owner
};

/// A sentence about a moment of the run.
struct StoryLine {
  Time at{};
  Tone tone{};
  std::vector<StoryPart> parts;
  Time from{}, to{};                   ///< the time that the diagram shows with it
  std::optional<std::size_t> event{};  ///< the event that the sentence is about
  std::optional<ProcessId> process{};  ///< the process that the sentence is about
  std::optional<StorySpan> span{};     ///< the diagram measures it
  std::vector<std::string> checks{};   ///< the properties that were violated then
  bool is_needed = false;              ///< it stays if there are too many sentences
  /// tell_story() moves each row to the end of `parts`, as a line break, the label, a tab and the value.
  std::vector<StoryRow> rows{};
  std::optional<StoryRing> ring{};
};

struct Story {
  std::string headline;
  std::vector<StoryLine> lines;  ///< in the order of their times, about ten at most
  std::size_t opening = 0;       ///< the line that the page shows first
};

/// The run must have been measured (ScenarioRunOptions::measure).
Story tell_story(const Loaded&, const RunResult&, const RunLog&);

}  // namespace faultline::explain
