#include "run/load/machine_inputs.hpp"

#include "run/system/system_under_test.hpp"

namespace faultline {

std::vector<Problem> find_missing_inputs(const Loaded& loaded) {
  return system_of(loaded.scenario).find_missing_inputs(loaded);
}

bool changes_machines(const Loaded& asked) {
  if (asked.scenario.machines.empty()) return false;
  const auto read = load(asked.file);
  const auto* const stored = std::get_if<Loaded>(&read);
  return !stored || stored->scenario.machines != asked.scenario.machines ||
         stored->scenario.host != asked.scenario.host;
}

}  // namespace faultline
