// regions.cpp: the story of a network with regions: where the processes are, and how long each region's clients wait.
#include <algorithm>

#include "check/measure/waits.hpp"
#include "explain/html/story/family.hpp"
#include "explain/html/story/story_lines.hpp"
#include "run/console/console.hpp"
#include "run/console/measured_text.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain::families {
namespace {

StoryLine tell_places(const ToldRun& run) {
  const Measurements& m = run.measured;
  StoryLine line = run.line_at(0, "The network has " + counted(m.regions.size(), "region") + ":");
  line.process.reset();
  const auto longest = std::ranges::max_element(m.leaderships, {}, [](const Leadership& l) { return l.to - l.from; });
  for (const auto& [region, members] : m.regions) {
    std::string text = members.empty() ? "no process" : run.names(members);
    if (longest != m.leaderships.end() && std::ranges::contains(members, longest->leader))
      text += (members.size() == 1 ? ", which" : "; " + run.name(longest->leader)) +
              (m.leaderships.size() == 1 ? " led" : " led longest");
    line.rows.push_back({printable(region), text});
  }
  return line;
}

/// Adds the latencies of one kind of operation, as `run` has them, if the clients of two regions waited for it.
void tell_waits_by_region(const ToldRun& run, std::uint32_t kind, Chapter& chapter) {
  const Measurements& m = run.measured;
  const auto is_of_kind = [&](const ClientOperation& o) { return o.kind == kind && o.is_answered(); };
  const auto first = std::ranges::find_if(m.operations, is_of_kind);
  if (first == m.operations.end()) return;
  StoryLine line = run.line_at(first->request, "The clients waited for " + m.kinds[kind] + ":");
  std::multimap<Duration, std::string> medians;
  for (const auto& region : m.regions) {
    const Waits waits = waits_for_answers(
        m, [&](const ClientOperation& o) { return o.kind == kind && std::ranges::contains(region.second, o.client); });
    if (waits.arrived + waits.missing == 0) continue;
    const std::string name = printable(region.first);
    line.rows.push_back(
        {name, waits.arrived == 0 ? "no response" : "p50 " + rounded(waits.p50) + ", p99 " + rounded(waits.p99)});
    if (waits.arrived > 0) medians.emplace(waits.p50.time, rounded(waits.p50) + " in region " + name);
  }
  if (line.rows.size() < 2 || medians.empty() || medians.rbegin()->first == Duration{}) return;
  run.mark(line, first->due, first->ended, "the first " + m.kinds[kind] + ": " + story_lines::length(first->latency()));
  if (chapter.headline.empty() && rounded(medians.begin()->first) != rounded(medians.rbegin()->first)) {
    chapter.headline =
        "The median " + m.kinds[kind] + " took " + medians.begin()->second + ", and " + medians.rbegin()->second + ".";
    chapter.opening = line.event;
  }
  chapter.lines.push_back(std::move(line));
}

}  // namespace

Chapter tell_regions(const ToldRun& run) {
  const Measurements& m = run.measured;
  if (m.regions.size() < 2) return {};
  Chapter chapter{.lines = {tell_places(run)}};
  std::multimap<std::size_t, std::uint32_t, std::greater<>> kinds;  // the most frequent one first
  for (std::uint32_t kind = 0; kind < m.kinds.size(); ++kind)
    kinds.emplace(static_cast<std::size_t>(std::ranges::count(m.operations, kind, &ClientOperation::kind)), kind);
  for (const auto& [_, kind] : kinds)
    if (chapter.lines.size() < 3) tell_waits_by_region(run, kind, chapter);
  return chapter;
}

}  // namespace faultline::explain::families
