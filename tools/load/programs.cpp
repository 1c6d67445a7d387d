#include "tools/load/programs.hpp"

#include <filesystem>
#include <map>
#include <mutex>
#include <optional>

#include "nodes/node_on_machine.hpp"
#include "nodes/wasm/interpreter.hpp"
#include "nodes/wasm/loaded_programs.hpp"
#include "sim/core/build_id.hpp"
#include "sim/core/hash.hpp"
#include "sim/core/json.hpp"
#include "sim/core/words.hpp"
#include "tools/machines/machine_programs.hpp"
#include "tools/run/system_view.hpp"

namespace faultline::tools {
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
  const std::vector<std::string> files = view_of(s).program_files(s);
  throw ProgramChanged("a program of the scenario has changed while it ran, so there is no verdict: " +
                       enumerate(files));
}

}  // namespace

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
  for (const std::string& file : program_files(s)) {
    hashes += std::to_string(hash_of_program(file)) + ' ';
    if (nodes::is_kept_but_replaced(file)) throw_program_changed(s);
  }
  for (const std::string& file : files_of_machine_programs(s)) hashes += std::to_string(hash_of_program(file)) + ' ';
  return hash_of(hashes);
}

void check_programs(const Scenario& s, std::uint64_t hash) {
  if (hash_of_programs(s) != hash) throw_program_changed(s);
}

}  // namespace faultline::tools
