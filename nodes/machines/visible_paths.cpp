#include "nodes/machines/visible_paths.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <sstream>

#include "sim/scenario/machines.hpp"

namespace faultline {
namespace {

/// The directories that FileTree::lay_out() creates empty.
constexpr std::array<std::string_view, 5> private_directories{folder_of_machines, "/tmp", "/var/tmp", "/run",
                                                              "/dev/shm"};

bool is_at_or_below(const std::string& path, std::string_view directory) {
  return (path + "/").starts_with(std::string(directory) + "/");
}

/// Whether a private directory hides this host path, as written or with its symbolic links resolved.
bool is_hidden_path(const std::filesystem::path& path) {
  std::error_code error;
  const std::string real = std::filesystem::canonical(path, error);
  return std::ranges::any_of(private_directories, [&](std::string_view hidden) {
    return is_at_or_below(path, hidden) || is_at_or_below(real, hidden);
  });
}

/// Returns the path that the symbolic link points to, then the path that this one points to, and so on.
std::vector<std::filesystem::path> symlink_targets(std::filesystem::path file) {
  constexpr std::size_t most_links = 40;  // as in Linux
  std::vector<std::filesystem::path> targets;
  std::error_code error;
  while (targets.size() < most_links && file.is_absolute() && std::filesystem::is_symlink(file, error)) {
    file = file.parent_path() / std::filesystem::read_symlink(file, error);
    targets.push_back(file);
  }
  return targets;
}

std::vector<std::string> split_search_path(const std::string& list) {
  std::vector<std::string> directories;
  std::istringstream stream(list);
  for (std::string directory; std::getline(stream, directory, ':');) directories.push_back(directory);
  return directories;
}

constexpr std::string_view path_separators = " \t\n\"'`=:,;|&<>()@";

/// Whether the path of an input can follow `before`: after a separator or an option such as -f, but not after >.
bool can_precede_input(std::string_view before) {
  if (before.substr(0, before.find_last_not_of(" \t\"'") + 1).ends_with('>')) return false;
  const std::string_view prefix = before.substr(before.find_last_of(path_separators) + 1);
  return prefix.empty() || (prefix.size() == 2 && prefix.starts_with('-'));
}

/// Returns the regular files whose absolute paths occur in `text`, such as "--config=/tmp/a" or a shell script. A path
/// may itself contain separators, so every possible end is tried.
std::vector<std::filesystem::path> host_files_named_in(std::string_view text) {
  std::vector<std::filesystem::path> files;
  std::error_code error;
  for (auto begin = text.find('/'); begin != std::string::npos; begin = text.find('/', begin + 1)) {
    if (!can_precede_input(text.substr(0, begin))) continue;
    const std::size_t line_end = std::min(text.find('\n', begin), text.size());
    for (std::size_t end = begin + 1; end <= line_end; ++end) {
      if (end < line_end && path_separators.find(text[end]) == std::string::npos) continue;
      const std::filesystem::path candidate = text.substr(begin, end - begin);
      if (!std::filesystem::is_directory(candidate.parent_path(), error)) break;
      if (std::filesystem::is_regular_file(candidate, error)) files.push_back(candidate);
    }
  }
  return files;
}

/// Whether the path never means a host file. On the host, /dev/stdout would lead to Faultline's own output file.
bool is_machines_own_file(const std::filesystem::path& file) {
  return file.parent_path() == folder_of_machines || is_at_or_below(file, "/proc") ||
         (is_at_or_below(file, "/dev") && !is_at_or_below(file, "/dev/shm"));
}

void add_files_named_in(const std::string& text, std::vector<std::string>& paths) {
  for (const std::filesystem::path& file : host_files_named_in(text))
    if (is_hidden_path(file) && !is_machines_own_file(file)) paths.push_back(file);
}

void add_program_directories(const std::filesystem::path& program, const std::string& search_path,
                             std::vector<std::string>& paths) {
  paths.push_back(program.parent_path());
  for (const std::string& directory : split_search_path(program.is_absolute() ? "/" : search_path))
    for (const std::filesystem::path& target : symlink_targets(directory / program))
      if (is_hidden_path(target.parent_path())) paths.push_back(target.parent_path());
}

}  // namespace

std::vector<std::string> visible_host_paths(const std::string& here,
                                            const std::vector<std::vector<std::string>>& commands,
                                            const std::map<std::string, std::string>& environment) {
  std::vector<std::string> paths{here};
  for (const auto& command : commands) add_program_directories(command.front(), environment.at("PATH"), paths);
  for (const auto& [name, value] : environment)
    if (name.ends_with("PATH")) std::ranges::copy(split_search_path(value), std::back_inserter(paths));
  std::erase_if(paths, [](const std::string& path) {
    std::error_code error;
    return !path.starts_with('/') || is_at_or_below(path, folder_of_machines) ||
           !std::filesystem::is_directory(path, error);
  });

  for (const auto& command : commands)
    for (const std::string& word : command) add_files_named_in(word, paths);
  for (const auto& [name, value] : environment) add_files_named_in(value, paths);
  return paths;
}

}  // namespace faultline
