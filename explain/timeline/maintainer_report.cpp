#include "explain/timeline/maintainer_report.hpp"

#include <spdlog/fmt/fmt.h>

#include "explain/timeline/explainer.hpp"
#include "explain/timeline/logged_run.hpp"
#include "explain/timeline/selection.hpp"
#include "explain/timeline/stack_text.hpp"
#include "run/console/usage.hpp"
#include "run/trace/text.hpp"
#include "sim/core/safe_text.hpp"

namespace faultline::explain {
namespace {

std::string escaped_for_markdown(const std::string& text) {
  std::string escaped;
  for (const char c : text) {
    if (std::string_view("\\`*<[").find(c) != std::string_view::npos) escaped += '\\';
    escaped += c == '\n' ? ' ' : c;
  }
  return escaped;
}

std::string steps_in_markdown(const Run& run, std::size_t decisive) {
  std::string text;
  for (std::size_t number = 0; const TimelineStep& step : select_steps(run)) {
    std::string marker = fmt::format("{:<4}", fmt::format("{}.", ++number));
    if (number == decisive) marker += "**Decisive.** ";
    for (const Entry& entry : step) {
      text += fmt::format("{}{}: {}\n\n", std::exchange(marker, "    "), time_text(entry.at),
                          escaped_for_markdown(entry.text));
      if (!entry.stack) continue;
      std::vector<std::string> frames;
      for (const StackFrame& frame : *entry.stack) frames.push_back(frame_text(frame));
      text += code_block(frames, "    ");
    }
  }
  return text;
}

}  // namespace

std::string code_block(const std::vector<std::string>& lines, const std::string& indent) {
  std::string fence = "```";
  for (const std::string& line : lines)
    while (line.contains(fence)) fence += '`';
  return fmt::format("{0}{1}\n{0}{2}\n{0}{1}\n\n", indent, fence, fmt::join(lines, "\n" + indent));
}

std::string describe_protocol(const Scenario& scenario) {
  std::vector<std::string> lines{
      fmt::format("{} on {} processes", scenario.protocol.algorithm, scenario.processes.count)};
  for (const auto* settings : {&scenario.protocol.uses, &scenario.protocol.parameters})
    for (const auto& [name, value] : *settings) lines.push_back(fmt::format("{} = {}", name, value));
  return "## Settings\n\nAll other parameters have their defaults.\n\n" + code_block(lines);
}

std::string maintainer_report(const Run& run, const std::vector<std::string>& notes,
                              const std::optional<DecisiveStep>& decisive) {
  const Finding& finding = finding_of_focus(run);
  std::string text = fmt::format(
      "# {}\n\n{}\n\nFound with Faultline {}, which runs the code on a simulated network, clock and disk, and injects "
      "faults. Times are simulated.\n\n## Steps\n\n{}",
      escaped_for_markdown(run.scenario.name.empty() ? finding.check + " is violated" : run.scenario.name),
      escaped_for_markdown(run.result.machine_names.capitalize(readable(finding.text))), version(),
      steps_in_markdown(run, decisive && decisive->is_sharp() ? decisive->number : 0));
  std::vector<std::string> remarks = decisive ? sentences_of(*decisive) : std::vector<std::string>();
  remarks.insert(remarks.end(), notes.begin(), notes.end());
  if (!remarks.empty()) text += "## Analysis\n\n";
  for (const std::string& remark : remarks) text += escaped_for_markdown(capitalized(remark)) + ".\n\n";
  text += explainer_of(system_of(run.scenario)).describe_setup(run);
  text.pop_back();
  return terminal_text(text);
}

}  // namespace faultline::explain
