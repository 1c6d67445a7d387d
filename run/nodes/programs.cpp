#include "run/nodes/programs.hpp"

#include <filesystem>
#include <map>
#include <mutex>
#include <optional>

#include "nodes/native_program.hpp"
#include "nodes/node_on_machine.hpp"
#include "nodes/wasm/interpreter.hpp"
#include "nodes/wasm/loaded_programs.hpp"
#include "run/files/output_guard.hpp"
#include "run/system/system_under_test.hpp"
#include "sim/core/build_id.hpp"
#include "sim/core/confinement.hpp"
#include "sim/core/hash.hpp"
#include "sim/core/json.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {
namespace {

/// Returns 0 if there is no such file.
std::uint64_t hash_of_program(const std::string& file) {
  struct Known {
    std::filesystem::file_time_type changed;
    std::uintmax_t size = 0;
    std::optional<std::uint64_t> hash;
  };
  static std::mutex mutex;
  static std::map<std::string, Known> known;
  std::error_code none;
  if (!std::filesystem::is_regular_file(file, none)) return 0;
  const auto changed = std::filesystem::last_write_time(file, none);
  const auto size = std::filesystem::file_size(file, none);
  const std::lock_guard lock(mutex);
  Known& entry = known[file];
  if (!entry.hash || entry.changed != changed || entry.size != size) entry = {changed, size, hash_of_file(file)};
  return *entry.hash;
}

[[noreturn]] void throw_program_changed(const Scenario& s) {
  const std::vector<std::string> files = system_of(s).program_files(s);
  throw ProgramChanged("a program of the scenario has changed while it ran, so there is no verdict: " +
                       enumerate(files));
}

}  // namespace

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

std::vector<std::string> program_files(const Scenario& s) {
  std::vector<std::string> files;
  const auto add = [&](const std::map<std::string, std::string>& parameters) {
    for (const auto& [name, value] : parameters) {
      if (name != "program" && !name.ends_with(".program")) continue;
      const auto parsed = json::parse(value);
      const auto* const file = parsed ? std::get_if<std::string>(&parsed->is) : nullptr;
      if (!file) continue;
      files.push_back(*file);
      if (nodes::runs_on_machine(*file)) continue;
      if (auto interpreter = nodes::interpreter_of(*file)) files.push_back(std::move(*interpreter));
    }
  };
  add(s.protocol.parameters);
  for (const ProtocolException& e : s.protocol.except) add(e.parameters);
  return files;
}

std::uint64_t hash_of_programs(const Scenario& s) {
  std::string hashes;
  for (const std::string& file : system_of(s).program_files(s)) {
    hashes += std::to_string(hash_of_program(file)) + ' ';
    if (nodes::is_kept_but_replaced(file)) throw_program_changed(s);
  }
  return hash_of(hashes);
}

void check_programs(const Scenario& s, std::uint64_t hash) {
  if (hash_of_programs(s) != hash) throw_program_changed(s);
}

}  // namespace faultline
