#include "run/nodes/maelstrom_system.hpp"

#include <algorithm>

#include "nodes/node_on_machine.hpp"
#include "nodes/node_program.hpp"
#include "run/nodes/programs.hpp"

namespace faultline {

bool MaelstromSystem::recognizes(const Scenario& scenario) const {
  const std::vector<std::string> files = faultline::program_files(scenario);
  return !files.empty() && std::ranges::none_of(files, nodes::runs_on_machine);
}

std::vector<std::string> MaelstromSystem::program_files(const Scenario& scenario) const {
  return faultline::program_files(scenario);
}

std::optional<std::string> MaelstromSystem::why_program_is_invalid(const Scenario& scenario) const {
  const std::vector<std::string> files = faultline::program_files(scenario);
  return files.empty() ? std::nullopt : problem_of_program(files.front());
}

}  // namespace faultline
