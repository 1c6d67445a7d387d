#include "tools/page/machine_lines.hpp"

#include "machines/report/machine_entries.hpp"
#include "sim/scenario/machines.hpp"
#include "tools/page/html_timeline.hpp"

namespace faultline::tools {

void add_lines_of_machines(const RunLog& log, Time end, std::vector<StoryLine>& lines) {
  Scenario scenario;
  scenario.processes.count = most_machines;  // so that every machine is called "process N"
  const RunResult result{};
  const explain::Run run{scenario, result, log};
  explain::Timeline timeline;
  explain::add_machine_entries(run, timeline);
  explain::add_html_lines(run, timeline, end, lines);
}

}  // namespace faultline::tools
