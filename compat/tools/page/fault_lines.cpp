#include "tools/page/fault_lines.hpp"

#include "tools/page/html_timeline.hpp"

namespace faultline::tools {

std::string tell_fault(const families::ToldRun& told, std::size_t /*line*/, const FaultSpan& span) {
  const explain::Run run{told.loaded.scenario, told.result, told.log};
  explain::Timeline timeline = explain::build_timeline(run);
  std::erase_if(timeline, [&](const auto& e) { return e.topic != explain::Topic::Fault || e.event != span.event; });
  std::vector<StoryLine> lines;
  explain::add_html_lines(run, timeline, told.measured.end, lines);
  return lines.empty() ? "" : lines.back().parts.back().text;
}

}  // namespace faultline::tools
