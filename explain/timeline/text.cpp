#include "explain/timeline/text.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <ostream>
#include <sstream>

#include "explain/timeline/selection.hpp"
#include "explain/timeline/stack_text.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain {

std::optional<Focus> first_violation(const JudgedRun& run, const RunLog& log) {
  const Finding* first = nullptr;
  for (const Finding& f : run.findings)
    if (f.verdict == Verdict::Violated && (!first || (f.record && (!first->record || f.record < first->record))))
      first = &f;
  if (!first || log.events.empty()) return {};
  return Focus{first->check, log.event_of(first->record), first->kind == PropertyKind::Liveness};
}

std::optional<Focus> focus_of(const Scenario& scenario, const JudgedRun& run, const RunLog& log) {
  JudgedRun expected;
  for (const auto& [name, verdict] : scenario.expect.properties)
    for (const Finding& f : run.findings)
      if (verdict == Verdict::Violated && name.substr(name.rfind('.') + 1) == f.check) expected.findings.push_back(f);
  const std::optional<Focus> focus = first_violation(expected, log);
  return focus ? focus : first_violation(run, log);
}

std::vector<std::string> text_lines(const Run& run) {
  std::vector<std::string> texts;
  for (const TimelineStep& step : select_steps(run)) {
    std::vector<std::string> lines;
    for (const Entry& entry : step) {
      lines.push_back(fmt::format("{}: {}", time_text(entry.at), entry.text));
      if (entry.stack) std::ranges::copy(brief_stack(*entry.stack), std::back_inserter(lines));
    }
    texts.push_back(fmt::format("{}", fmt::join(lines, "\n   ")));
  }
  return texts;
}

std::string conclusion(const std::string& property, const std::string& violation) {
  return fmt::format("so {} is violated: {}", property, readable(violation));
}

std::vector<std::string> numbered(std::vector<std::string> lines) {
  for (std::size_t i = 0; i < lines.size(); ++i) lines[i] = fmt::format("{}. {}", i + 1, lines[i]);
  return lines;
}

void print_steps(const std::string& text, const Console& console) {
  constexpr std::string_view first = "  ", further = "     ";
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) {
    std::string_view indent = line.starts_with(' ') ? further : first;
    line.erase(0, line.find_first_not_of(' '));
    for (const std::string& part : wrapped(line, console.width - further.size()))
      console.out << std::exchange(indent, further) << part << '\n';
  }
}

void print_timeline(const std::vector<std::string>& lines, const Focus& focus, const Console& console) {
  if (lines.empty()) return;
  console.heading(fmt::format("Before {} was violated", focus.check));
  for (const std::string& line : numbered(lines)) print_steps(line, console);
  console.out << '\n';
}

}  // namespace faultline::explain
