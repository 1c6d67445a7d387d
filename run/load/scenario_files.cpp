#include "run/load/scenario_files.hpp"

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "run/console/problems.hpp"
#include "run/console/usage.hpp"
#include "run/files/read_text.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {

namespace fs = std::filesystem;

namespace {

/// Is it the schema or the list of digests? A scenario that has such a name is none of them.
bool is_companion(const fs::path& file) {
  if (!file.string().ends_with(".schema.json") && file.filename() != "digests.json") return false;
  const auto read = read_text_file(file.string());
  const auto* text = std::get_if<std::string>(&read);
  if (!text) return false;
  const auto parsed = json_text::parse(*text);
  const auto* document = std::get_if<json_text::Document>(&parsed);
  return document && !document->root().find("protocol") && !document->root().find("machines") &&
         !document->root().find("extends");
}

struct FolderContents {
  std::vector<std::string> scenarios;
  std::vector<std::string> others;  ///< relative to the folder: other files, and links to folders
};

FolderContents contents_of_folder(const std::string& folder) {
  FolderContents found;
  std::error_code problem, none;
  for (fs::recursive_directory_iterator at(folder, problem), end; !problem && at != end; at.increment(problem)) {
    const bool is_folder = at->is_directory(none);
    if (is_folder && !at->is_symlink(none)) continue;
    if (!is_folder && has_json_ending(at->path().string())) {
      if (!at->is_regular_file(none) || !is_companion(at->path())) found.scenarios.push_back(at->path().string());
      continue;
    }
    const std::string name = at->path().lexically_relative(folder).string();
    if (("/" + name).find("/.") == std::string::npos) found.others.push_back(name + (is_folder ? "/" : ""));
  }
  require(!problem, folder + " cannot be read: " + problem.message());
  require(!found.scenarios.empty(), "there is no scenario (.json file) in the directory " + folder);
  std::ranges::sort(found.scenarios);
  std::ranges::sort(found.others);
  return found;
}

void note_other_files(const std::string& folder, const std::vector<std::string>& others, const Console& console) {
  constexpr std::size_t most_names = 5;
  std::vector<std::string> names;
  for (std::size_t i = 0; i < std::min(others.size(), most_names); ++i) names.push_back(json_text::quote(others[i]));
  if (others.size() > most_names) names.push_back(grouped(others.size() - most_names) + " more");
  complain("note: only the .json files of " + folder + " are read, and not " + enumerate(names), console);
}

std::vector<std::string> find_scenario_files(const std::vector<std::string>& paths, const Console* console) {
  std::vector<std::string> files;
  for (const std::string& path : paths) {
    std::error_code none;
    if (fs::is_directory(path, none)) {
      const FolderContents found = contents_of_folder(path);
      files.insert(files.end(), found.scenarios.begin(), found.scenarios.end());
      if (console && !found.others.empty()) note_other_files(path, found.others, *console);
    } else if (paths.size() == 1 || !is_companion(path)) {
      files.push_back(path);
    }
  }
  return files;
}

}  // namespace

bool has_json_ending(const std::string& file) {
  std::string ending = fs::path(file).extension().string();
  for (char& c : ending) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return ending == ".json" || ending == ".jsonc";
}

std::vector<std::string> scenario_files(const std::vector<std::string>& paths) {
  return find_scenario_files(paths, nullptr);
}

std::vector<std::string> scenario_files(const std::vector<std::string>& paths, const Console& console) {
  return find_scenario_files(paths, &console);
}

std::string scenario_folder() {
  std::error_code none;
  if (fs::is_directory("scenarios", none)) return "scenarios";
  const fs::path binary = fs::read_symlink("/proc/self/exe", none).parent_path();
  for (const fs::path& place : {binary / "../share/faultline/scenarios", binary / "../../scenarios",
                                binary / "../scenarios", fs::path("/usr/share/faultline/scenarios")})
    if (fs::is_directory(place, none)) return place.lexically_normal().string();
  return {};
}

std::string where_scenarios_are(const std::string& missing) {
  const std::string folder = scenario_folder();
  if (folder.empty()) return {};
  const fs::path stem = fs::path(missing).stem();
  std::error_code problem;
  for (fs::recursive_directory_iterator at(folder, problem), end; !problem && at != end; at.increment(problem))
    if (at->path().stem() == stem && has_json_ending(at->path().string()))
      return "; did you mean " + at->path().string() + "?";
  return "; Faultline's scenarios are in " + folder;
}

}  // namespace faultline
