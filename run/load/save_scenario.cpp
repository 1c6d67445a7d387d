#include "run/load/save_scenario.hpp"

#include <unistd.h>

#include <filesystem>

#include "run/files/checksum.hpp"
#include "run/files/file_kind.hpp"
#include "run/files/output_guard.hpp"
#include "run/load/load.hpp"
#include "run/load/machine_folders.hpp"
#include "sim/core/output_file.hpp"
#include "sim/core/safe_text.hpp"
#include "sim/scenario/file/version.hpp"

namespace faultline {
namespace {

bool file_has_scenario(const std::string& file, const std::string& text) {
  const auto old = old_text_of(file);
  return old && without_default_version(*old) == without_default_version(text);
}

SavedScenario save_under_free_name(const std::string& stem, const std::string& text, const std::string& draft) {
  for (unsigned n = 1;; ++n) {
    const std::string file = stem + (n > 1 ? "-" + std::to_string(n) : "") + ".json";
    if (is_output(file)) continue;
    if (file != draft && file_has_scenario(file, text)) return {file, std::nullopt, false};
    std::error_code none;
    if (file != draft && std::filesystem::exists(std::filesystem::symlink_status(file, none))) continue;
    OutputFile output(file);
    output.write(text);
    if (file == draft) return {file, output.commit(), true};
    if (output.commit_as_new(file)) return {file, std::nullopt, true};  // another program may have been faster
    if (output.problem()) return {"", output.problem(), false};
  }
}

}  // namespace

SavedScenario save_failure(const std::string& folder, const std::string& name, const std::string& text,
                           const std::string& draft) {
  constexpr std::size_t longest_name = 200;
  std::error_code ignored;  // the file then cannot be written
  std::filesystem::create_directories(folder, ignored);
  const std::string stem = folder + "/" + std::string(cut_at_character(name, longest_name));
  SavedScenario saved = save_under_free_name(stem, with_folders_relative_to(text, stem), draft);
  if (saved.problem) saved.file = draft;
  if (!draft.empty() && saved.file != draft) std::filesystem::remove(draft, ignored);
  return saved;
}

EarlyFolder::EarlyFolder(const std::string& folder) {
  std::error_code ignored;  // save_failure() reports it
  for (std::filesystem::path path = folder;
       path.has_relative_path() && !std::filesystem::exists(std::filesystem::symlink_status(path, ignored));
       path = path.parent_path())
    made_.push_back(path);
  std::filesystem::create_directories(folder, ignored);
}

EarlyFolder::~EarlyFolder() {
  for (const std::filesystem::path& path : made_) rmdir(path.c_str());  // fails if it has anything
}

std::optional<std::string> write_scenario_file(const std::string& file, const std::string& scenario) {
  return write_file(file, with_checksum(with_folders_relative_to(scenario, file), Writes::Scenario));
}

}  // namespace faultline
