#include "sim/scenario/machines/shell_path.hpp"

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace faultline {
namespace {

std::vector<std::string> list_in_variable(const char* name) {
  const char* const value = std::getenv(name);
  return split_search_path(value ? value : "");
}

/// Follows pyenv's precedence: PYENV_VERSION, the nearest .python-version, then the global setting.
std::vector<std::string> selected_pyenv_versions(const std::filesystem::path& root) {
  std::vector<std::string> versions = list_in_variable("PYENV_VERSION");
  if (!versions.empty()) return versions;
  std::error_code error;
  std::filesystem::path directory = std::filesystem::current_path(error);
  while (directory.has_filename() && !std::filesystem::exists(directory / ".python-version", error))
    directory = directory.parent_path();
  std::ifstream file(directory / ".python-version");
  if (!file) file.open(root / "version");
  for (std::string line, word; std::getline(file, line);)
    if (std::istringstream(line) >> word && !word.starts_with('#')) versions.push_back(word);
  return versions;
}

/// Returns the directory of an installed version, or "". A prefix such as 3.11 selects its latest release.
std::string installed_pyenv_version(const std::filesystem::path& root, const std::string& version) {
  std::string exact = root / "versions" / version;
  std::error_code error;
  if (std::filesystem::is_directory(exact, error)) return exact;
  std::string latest;
  for (const auto& entry : std::filesystem::directory_iterator(root / "versions", error)) {
    const std::string path = entry.path();
    const bool is_release =
        path.starts_with(exact + ".") && path.find_first_not_of(".0123456789", exact.size()) == path.npos;
    if (is_release && strverscmp(path.c_str(), latest.c_str()) > 0) latest = path;
  }
  return latest;
}

/// Returns the directory itself unless it contains pyenv's shims, and their selection can be resolved.
std::vector<std::string> directories_behind_shims(const std::filesystem::path& directory) {
  if (!directory.native().ends_with("pyenv/shims")) return {directory};
  std::vector<std::string> directories;
  for (const std::string& version : selected_pyenv_versions(directory.parent_path())) {
    if (version == "system") break;
    const std::string installed = installed_pyenv_version(directory.parent_path(), version);
    if (installed.empty()) return {directory};
    directories.push_back(installed + "/bin");
  }
  return directories;
}

}  // namespace

std::vector<std::string> split_search_path(std::string_view list) {
  std::vector<std::string> directories;
  for (std::size_t begin = 0; !list.empty() && begin <= list.size(); begin += directories.back().size() + 1)
    directories.emplace_back(list.substr(begin, list.find(':', begin) - begin));
  return directories;
}

std::string join_search_path(const std::vector<std::string>& directories) {
  std::string list;
  for (const std::string& directory : directories) list.append(directory).append(":");
  if (!list.empty()) list.pop_back();
  return list;
}

std::vector<std::string> shell_search_path() {
  std::vector<std::string> entries = list_in_variable("PATH"), directories;
  std::ranges::copy(split_search_path(standard_search_path), std::back_inserter(entries));
  for (const std::string& entry : entries) {
    std::error_code error;
    const std::filesystem::path absolute = std::filesystem::absolute(entry.empty() ? "." : entry, error);
    if (error) continue;
    for (const std::string& directory :
         directories_behind_shims(absolute.has_filename() ? absolute : absolute.parent_path()))
      if (!std::ranges::contains(directories, directory)) directories.push_back(directory);
  }
  return directories;
}

}  // namespace faultline
