#include "tools/explain/text.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <ostream>

#include "tools/command_line/measured_text.hpp"
#include "tools/explain/sequence.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools::explain {

std::optional<Focus> first_violation(const JudgedRun& run, const RunLog& log) {
  const Finding* first = nullptr;
  for (const Finding& f : run.findings)
    if (f.verdict == Verdict::Violated && (!first || (f.record && (!first->record || f.record < first->record))))
      first = &f;
  if (!first || log.events.empty()) return {};
  return Focus{first->check, log.event_of(first->record), first->kind == PropertyKind::Liveness};
}

std::vector<std::string> text_lines(const Run& run) {
  if (!run.focus) return {};
  // Each topic has its own limit, so that messages or logs never displace a fault. A typical sum fills one screen.
  std::map<Topic, int> room{{Topic::Fault, 15},     {Topic::Recovery, 15},  {Topic::Change, 15},
                            {Topic::Stall, 3},      {Topic::Preemption, 4}, {Topic::Leader, 4},
                            {Topic::Step, 25},      {Topic::Log, 20},       {Topic::Failure, 1},
                            {Topic::Operation, 12}, {Topic::Anomaly, 1},    {Topic::Assumption, 5}};
  const Timeline timeline = build_timeline(run);
  std::vector<std::string> lines;
  if (const auto sequence = build_sequence(run, timeline)) {
    for (const SequenceRow& row : sequence->rows)
      lines.push_back(fmt::format("{}: {}", time_text(row.entry.at), sentence_of_row(run, row)));
    return lines;
  }
  const std::size_t last = last_relevant_event(*run.focus, timeline);
  for (auto entry = timeline.rbegin(); entry != timeline.rend(); ++entry) {
    if (entry->event > last || room[entry->topic] == 0) continue;
    --room[entry->topic];
    lines.push_back(fmt::format("{}: {}{}", time_text(entry->at), entry->text,
                                entry->topic == Topic::Anomaly ? "; this result is impossible" : ""));
  }
  std::ranges::reverse(lines);
  return lines;
}

std::string conclusion(const std::string& property, const std::string& violation) {
  return fmt::format("so {} is violated: {}", property, readable(violation));
}

std::vector<std::string> numbered(std::vector<std::string> lines) {
  for (std::size_t i = 0; i < lines.size(); ++i) lines[i] = fmt::format("{}. {}", i + 1, lines[i]);
  return lines;
}

void print_timeline(const std::vector<std::string>& lines, const Focus& focus, const Console& console) {
  if (lines.empty()) return;
  console.heading(fmt::format("Before {} was violated", focus.check));
  for (const std::string& line : numbered(lines)) print_wrapped(line, Style::Plain, console);
  console.out << '\n';
}

}  // namespace faultline::tools::explain
