#include "run/files/output_guard.hpp"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>

#include "run/files/file_kind.hpp"
#include "run/files/files.hpp"
#include "run/files/output_lock.hpp"
#include "run/files/recording_files.hpp"
#include "sim/core/output_file.hpp"

namespace faultline {
namespace {

namespace fs = std::filesystem;

struct GuardedOutput : NamedFile {
  std::optional<fs::path> place;  ///< nothing: it is written directly, and replaces nothing
  bool is_resumed = false;
  std::unique_ptr<OutputLock> lock{};

  bool is_folder() const { return writes_folder(writes); }

  /// Also by a link, and also if it does not exist yet.
  bool is(const std::string& file) const {
    std::error_code none;
    if (!is_folder() && fs::is_regular_file(path, none)) return fs::equivalent(path, file, none);
    return place && place == place_of_output(file);
  }
};

struct GuardedFiles {
  std::vector<std::string> named_inputs;
  std::vector<GuardedOutput> outputs;
};
std::optional<GuardedFiles> guarded_files;

void refuse_as_input(const GuardedOutput& output, const std::string& input) {
  if (output.is_resumed || output.is_folder() || !output.is(input == "-" ? "/dev/stdin" : input)) return;
  const std::string alias = input == output.path ? "" : " (it is " + file_name(input) + ")";
  throw Misuse{output.path + " is an input, and would be lost" + alias + ": write to another file"};
}

void refuse_as_other_output(const GuardedOutput& output) {
  if (!output.place) return;
  for (const GuardedOutput& other : guarded_files->outputs)
    require(!output.is(other.path), other.option + " " + other.path + " and " + output.option + " " + output.path +
                                        " are the same file: give each output a file of its own");
  require(!output.is("/dev/stdout"),
          output.option + " " + output.path + " is also the standard output: give each output a file of its own");
}

/// Is it the folder of --record? The ranks make that one before they write.
bool is_for_recordings(const fs::path& folder) {
  return std::ranges::any_of(guarded_files->outputs, [&](const GuardedOutput& output) {
    return output.writes == Writes::Recordings && output.place == folder;
  });
}

/// The rule for every file that a command writes.
std::optional<std::string> what_would_be_lost(const NamedFile& output) {
  std::error_code none;
  if (!place_of_output(output.path) || fs::file_size(output.path, none) == 0 || none) return {};
  if (is_own_output(output.path, output.writes)) return {};
  const char* const what =
      is_file_of_saved_failure(output.path) ? " is a saved failure" : " is not an earlier output of this kind";
  return output.path + what + ", and would be lost: give " + output.option + " another file, or remove this one";
}

void check_output_file(GuardedOutput& output) {
  std::error_code none;
  const fs::path folder = output.place ? output.place->parent_path() : fs::path();
  if (fs::exists(folder, none) || !is_for_recordings(folder))
    if (const auto wrong = why_not_writable(output.path)) throw Misuse{*wrong};
  if (!output.place) return;
  require(!is_written_by_rank(*output.place) || (!has_recordings(folder) && !is_for_recordings(folder)),
          output.path + " belongs to a recording, and would be lost: give " + output.option + " another file");
  if (output.writes == Writes::Resumed) {
    output.lock = std::make_unique<OutputLock>(*output.place);
    require(!output.lock->is_held_by_another(), output.path + " is in use by another command: wait until that ends, " +
                                                    "or give " + output.option + " another file");
  } else if (output.writes != Writes::ByFormat) {
    if (const auto why = what_would_be_lost(output)) throw Misuse{*why};
  }
}

void check_output_folder(const GuardedOutput& output) {
  if (const auto wrong = why_not_writable_folder(output.path)) throw Misuse{*wrong};
  std::error_code none;
  require(output.writes != Writes::NewFolder || !fs::exists(output.path, none) || fs::is_empty(output.path, none),
          output.path + " contains files, which would be lost: give " + output.option + " a new or empty directory");
  if (output.writes != Writes::Recordings) return;
  require(files_of_ranks(output.path).empty(), output.path +
                                                   " contains the files of a run, which would be lost: give " +
                                                   output.option + " another directory, or remove them");
}

fs::path place_of_folder(const std::string& folder) {
  std::error_code none;
  const fs::path place = fs::weakly_canonical(fs::absolute(folder, none), none);
  return place.has_filename() ? place : place.parent_path();
}

}  // namespace

OutputGuard::OutputGuard(const std::vector<NamedFile>& files) {
  guarded_files.emplace();
  for (const NamedFile& file : files)
    if (file.writes == Writes::Nothing) guarded_files->named_inputs.push_back(file.path);
  try {
    for (const NamedFile& file : files)
      if (file.writes != Writes::Nothing) note_output(file);
  } catch (...) {
    guarded_files.reset();
    throw;
  }
}

OutputGuard::~OutputGuard() { guarded_files.reset(); }

void note_output(const NamedFile& file) {
  if (!guarded_files) return;
  std::erase_if(guarded_files->outputs, [&](const GuardedOutput& old) { return old.option == file.option; });
  GuardedOutput output{file, std::nullopt};
  output.place = output.is_folder() ? std::optional(place_of_folder(file.path)) : place_of_output(file.path);
  for (const std::string& input : guarded_files->named_inputs) refuse_as_input(output, input);
  refuse_as_input(output, "/proc/self/exe");
  refuse_as_other_output(output);
  if (output.is_folder()) check_output_folder(output);
  else check_output_file(output);
  guarded_files->outputs.push_back(std::move(output));
}

void note_input(const std::string& file) {
  if (!guarded_files) return;
  for (const GuardedOutput& output : guarded_files->outputs) refuse_as_input(output, file);
}

void resume_output(const std::string& file) {
  if (!guarded_files) return;
  for (GuardedOutput& output : guarded_files->outputs)
    if (output.path == file) output.is_resumed = true;
}

std::optional<std::string> why_not_replaceable(const std::string& file) {
  if (!guarded_files) return {};
  for (const GuardedOutput& output : guarded_files->outputs)
    if (output.is(file)) return what_would_be_lost(output);
  return what_would_be_lost(NamedFile{"the command", file, Writes::Nothing});
}

bool is_output(const std::string& file) {
  return guarded_files &&
         std::ranges::any_of(guarded_files->outputs, [&](const GuardedOutput& output) { return output.is(file); });
}

bool has_outputs() { return guarded_files && !guarded_files->outputs.empty(); }

}  // namespace faultline
