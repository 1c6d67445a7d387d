#include "tools/load/scenario_inputs.hpp"

#include <filesystem>
#include <map>

#include "nodes/native_program.hpp"
#include "sim/core/confinement.hpp"
#include "sim/core/json.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/read.hpp"
#include "sim/scenario/set.hpp"
#include "tools/guard/output_guard.hpp"
#include "tools/load/programs.hpp"
#include "tools/run/extend.hpp"
#include "tools/run/load.hpp"

namespace faultline::tools {

void find_programs(Scenario& s, const std::string& file) {
  const std::filesystem::path folder = std::filesystem::path(file).parent_path();
  const auto find = [&](std::map<std::string, std::string>& parameters) {
    for (auto& [name, value] : parameters) {
      const auto json = json::parse(value);
      const auto* const program = json && name.ends_with(".program") ? std::get_if<std::string>(&json->is) : nullptr;
      if (!program) continue;
      std::error_code none;
      const bool is_recorded = nodes::native_programs().mode == nodes::NativePrograms::Mode::Run;
      if (is_confined()) value = json_text::quote((folder / *program).string());  // names the place if none is found
      for (const std::filesystem::path& base : {folder, std::filesystem::path(), folder / ".."}) {
        const std::filesystem::path path =
            is_recorded ? std::filesystem::absolute(base / *program, none) : base / *program;
        if (why_forbidden(path.string()) || !std::filesystem::is_regular_file(path, none)) continue;
        value = json_text::quote(path.lexically_normal().string());
        break;
      }
    }
  };
  find(s.protocol.parameters);
  for (ProtocolException& e : s.protocol.except) find(e.parameters);
  for (const std::string& program : program_files(s)) note_input(program);
}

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
    find_programs(read.scenario, file);
  } catch (const std::bad_alloc&) {
    return;  // only this file gets no verdict, when load() comes to it
  }
}

}  // namespace faultline::tools
