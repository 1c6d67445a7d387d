#include "tools/load/output_guard.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>

#include "sim/core/output_file.hpp"
#include "tools/load/file_kind.hpp"
#include "tools/load/recording_files.hpp"
#include "tools/load/scenario_inputs.hpp"
#include "tools/run/load.hpp"

namespace faultline::tools {
namespace {

namespace fs = std::filesystem;

struct GuardedOutput : NamedFile {
  std::optional<fs::path> place;  ///< nothing: it is written directly, and replaces nothing
  bool is_resumed = false;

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

/// Does it seem to be one more of the inputs? That is so if the name of an output was forgotten before `*.edn`.
bool looks_like_named_input(const GuardedOutput& output) {
  const fs::path ending = fs::path(output.path).extension();
  const auto first = first_byte_of(output.path);
  return !ending.empty() && first && std::ranges::any_of(guarded_files->named_inputs, [&](const std::string& input) {
    return fs::path(input).extension() == ending && first_byte_of(input) == first;
  });
}

/// Has the file neither the beginning nor the ending of XML, SVG or HTML? A name without an ending tells nothing.
bool is_no_markup(const std::string& file) {
  const std::string ending = fs::path(file).extension().string();
  if (first_byte_of(file).value_or('<') == '<' || ending.empty()) return false;
  return ending != ".xml" && ending != ".svg" && ending != ".html" && ending != ".htm";
}

/// What the file is, if the output must not replace it.
std::optional<std::string> what_would_be_lost(const GuardedOutput& output) {
  const fs::path folder = output.place->parent_path();
  const FileKind kind = kind_of_file(output.path);
  if (kind == FileKind::Recording) return "is a recording";
  if (is_written_by_rank(*output.place) && (has_recordings(folder) || is_for_recordings(folder)))
    return "belongs to a recording";
  if (kind == FileKind::Program) return "is a program";
  if (kind == FileKind::Results && output.writes != Writes::Resumed) return "contains sweep or model checking results";
  if (output.writes == Writes::Scenario) return {};
  if (kind == FileKind::SavedFailure) return "is a saved failure";
  if (kind == FileKind::Scenario) return "is a scenario";
  if (output.writes == Writes::Markup && is_no_markup(output.path)) return "is not XML, SVG or HTML";
  if (output.writes != Writes::History && looks_like_named_input(output)) return "looks like the inputs";
  return {};
}

void check_output_file(const GuardedOutput& output) {
  std::error_code none;
  const fs::path folder = output.place ? output.place->parent_path() : fs::path();
  if (fs::exists(folder, none) || !is_for_recordings(folder))
    if (const auto wrong = why_not_writable(output.path)) throw Misuse{*wrong};
  if (!output.place) return;
  if (const auto what = what_would_be_lost(output))
    throw Misuse{output.path + " " + *what + ", and would be lost: give " + output.option + " another file"};
}

void check_output_folder(const GuardedOutput& output) {
  if (const auto wrong = why_not_writable_folder(output.path)) throw Misuse{*wrong};
  std::error_code none;
  require(output.writes != Writes::NewFolder || !fs::exists(output.path, none) || fs::is_empty(output.path, none),
          output.path + " contains files, which would be lost: give " + output.option + " a new or empty directory");
  if (output.writes != Writes::Recordings) return;
  require(!has_recordings(output.path), output.path + " contains the recordings of a run, which would be lost: give " +
                                            output.option + " another directory, or remove them");
  for (const std::string& input : guarded_files->named_inputs) {
    const auto place = place_of_output(input);
    require(!place || place->parent_path() != output.place || !is_written_by_rank(*place),
            input + " is an input, and would be lost: give " + output.option + " another directory");
  }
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

void note_scenarios(const std::vector<std::string>& files, const std::vector<std::string>& sets) {
  if (!guarded_files || guarded_files->outputs.empty()) return;
  for (const std::string& file : files) note_inputs_of_scenario(file, sets);
}

bool is_output(const std::string& file) {
  return guarded_files &&
         std::ranges::any_of(guarded_files->outputs, [&](const GuardedOutput& output) { return output.is(file); });
}

}  // namespace faultline::tools
