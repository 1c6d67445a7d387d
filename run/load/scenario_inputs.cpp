#include "run/load/scenario_inputs.hpp"

#include <filesystem>
#include <map>

#include "run/files/output_guard.hpp"
#include "run/load/extend.hpp"
#include "run/load/load.hpp"
#include "run/system/modules.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/set.hpp"

namespace faultline {

void note_inputs_of_scenario(const std::string& file, const std::vector<std::string>& sets) {
  note_input(file);
  std::error_code none;
  const bool can_be_read_twice = file != "-" && std::filesystem::is_regular_file(file, none);
  if (!can_be_read_twice) return;
  try {
    const auto bytes = read_file(file);
    if (std::holds_alternative<Problem>(bytes)) return;
    const auto sources = sources_of(std::get<std::string>(bytes), file);  // notes each base
    const auto* const files = std::get_if<std::vector<ScenarioSource>>(&sources);
    if (!files) return;
    std::string text = merged(*files);
    for (const std::string& set : sets)
      if (apply_set(text, set)) return;
    PartlyRead read = read_partly(text, file);
    for (const auto resolve : modules().path_resolvers) resolve(read.scenario, file);  // they note what they find
  } catch (const std::bad_alloc&) {
    return;  // only this file gets no verdict, when load() comes to it
  }
}

void note_scenarios(const std::vector<std::string>& files, const std::vector<std::string>& sets) {
  if (!has_outputs()) return;
  for (const std::string& file : files) note_inputs_of_scenario(file, sets);
}

}  // namespace faultline
