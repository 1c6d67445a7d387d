#include "run/nodes/program_marks.hpp"

#include <fstream>
#include <sstream>

#include "nodes/mark_line.hpp"
#include "run/nodes/programs.hpp"
#include "run/system/system_under_test.hpp"

namespace faultline {

void add_marks_of_programs(const Scenario& scenario, TriedByCampaign& tried) {
  for (const std::string& file : system_of(scenario).program_files(scenario)) {
    const std::ifstream in(file, std::ios::binary);
    if (!in) throw ProgramChanged("the program " + file + " cannot be read any more");
    std::ostringstream bytes;
    bytes << in.rdbuf();
    for (const MarkSite& site : nodes::find_marks_in_program(bytes.view()))
      tried.marks_of_programs.try_emplace({site.kind, std::string(site.name)});
  }
}

}  // namespace faultline
