#include "tools/load/program_marks.hpp"

#include <fstream>
#include <sstream>

#include "nodes/mark_line.hpp"
#include "tools/load/programs.hpp"
#include "tools/machines/machine_programs.hpp"

namespace faultline::tools {

void add_marks_of_programs(const Scenario& scenario, TriedByCampaign& tried) {
  const auto files = scenario.machines.empty() ? program_files(scenario) : files_of_machine_programs(scenario);
  for (const std::string& file : files) {
    const std::ifstream in(file, std::ios::binary);
    if (!in) throw ProgramChanged("the program " + file + " cannot be read any more");
    std::ostringstream bytes;
    bytes << in.rdbuf();
    for (const MarkSite& site : nodes::find_marks_in_program(bytes.view()))
      tried.marks_of_programs.try_emplace({site.kind, std::string(site.name)});
  }
}

}  // namespace faultline::tools
