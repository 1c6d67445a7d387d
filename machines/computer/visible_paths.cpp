#include "machines/computer/visible_paths.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/machines/project_paths.hpp"
#include "sim/scenario/machines/shell_path.hpp"

namespace faultline {
namespace {

/// The directories that FileTree::lay_out() creates empty.
constexpr std::array<std::string_view, 5> private_directories{folder_of_machines, "/tmp", "/var/tmp", "/run",
                                                              "/dev/shm"};

/// Whether the path never means a host file. On the host, /dev/stdout would lead to Faultline's own output file.
bool is_machines_own_file(const std::filesystem::path& file) {
  return file.parent_path() == folder_of_machines || is_at_or_below(file.native(), "/proc") ||
         is_at_or_below(file.native(), "/sys") ||
         (is_at_or_below(file.native(), "/dev") && !is_at_or_below(file.native(), "/dev/shm"));
}

constexpr std::string_view path_separators = " \t\n\"'`=:,;|&<>()@";

/// Whether the path of an input can follow `before`: after a separator or an option such as -f, but not after >.
bool can_precede_input(std::string_view before) {
  if (before.substr(0, before.find_last_not_of(" \t\"'") + 1).ends_with('>')) return false;
  const std::string_view prefix = before.substr(before.find_last_of(path_separators) + 1);
  return prefix.empty() || (prefix.size() == 2 && prefix.starts_with('-'));
}

class VisiblePaths {
 public:
  explicit VisiblePaths(kernel::MachineSetup& setup) : setup_(setup), host_(setup.snapshot) {}

  /// Shows each package that the path passes through, also behind symbolic links.
  void add_package(const std::string& path) {
    std::vector<std::string> visited;
    if (host_.resolve(on_host(path), &visited).empty()) return;
    for (const std::filesystem::path entry : visited) {
      const std::filesystem::path parent = entry.parent_path();
      if (!std::ranges::contains(private_directories, parent.native())) continue;
      setup_.visible.push_back(entry);
      // A package that was unpacked directly into /tmp has no directory of its own.
      if (entry.filename() == "bin" || S_ISREG(host_.mode(entry))) setup_.visible.push_back(parent);
    }
  }

  void add_program(const std::string& program, const std::vector<std::string>& search_path) {
    if (program.starts_with('/')) {
      if (!is_at_or_below(program, folder_of_machines)) add_package(program);
      return;
    }
    for (const std::filesystem::path directory : search_path)
      if (S_ISREG(host_.mode(on_host(directory / program)))) return add_package(directory / program);
  }

  void add_directory(const std::string& path) {
    if (S_ISDIR(host_.mode(on_host(path)))) setup_.visible.push_back(on_host(path));
  }

  /// Shows the regular files whose absolute paths occur in `text`, such as "--config=/tmp/a" or a shell script. A path
  /// may itself contain separators, so every possible end is tried.
  void add_files_named_in(std::string_view text) {
    for (auto begin = text.find('/'); begin != std::string::npos; begin = text.find('/', begin + 1)) {
      if (!can_precede_input(text.substr(0, begin))) continue;
      const std::size_t line_end = std::min(text.find('\n', begin), text.size());
      for (std::size_t end = begin + 1; end <= line_end; ++end) {
        if (end < line_end && !path_separators.contains(text[end])) continue;
        const std::filesystem::path candidate = text.substr(begin, end - begin);
        if (is_machines_own_file(candidate)) continue;
        if (!S_ISDIR(host_.mode(on_host(candidate.parent_path())))) break;
        add_file(on_host(candidate));
      }
    }
  }

 private:
  std::string on_host(const std::string& path) const { return host_path_of(path, setup_.here); }

  void add_file(const std::string& file) {
    const mode_t mode = host_.mode(file);
    if (!S_ISREG(mode)) return;
    setup_.visible.push_back(file);
    if ((mode & S_IXUSR) != 0 || file.ends_with(".jar")) add_package(file);
  }

  kernel::MachineSetup& setup_;
  HostView host_;
};

/// The entries of a variable such as PATH, without those in the machine's working directory.
std::vector<std::string> host_directories_in(const std::string& list) {
  std::vector<std::string> directories = split_search_path(list);
  std::erase_if(directories, [](const std::string& path) { return is_at_or_below(path, folder_of_machines); });
  return directories;
}

}  // namespace

void add_host_paths(kernel::MachineSetup& setup, const HostFacts& saved,
                    const std::vector<std::vector<std::string>>& commands,
                    const std::map<std::string, std::string>& environment) {
  const auto own_path = environment.find("PATH");
  const bool inherits_path = own_path == environment.end() || own_path->second == kernel::default_search_path;
  const auto search_path =
      inherits_path ? split_search_path(default_path_of_machines(saved)) : host_directories_in(own_path->second);
  VisiblePaths visible(setup);
  visible.add_directory(setup.here);
  for (const std::string& directory : search_path) {
    visible.add_directory(directory);
    visible.add_package(directory);
    if (inherits_path) setup.search_path.push_back(machine_path_of(directory, setup.here, HostView(setup.snapshot)));
  }
  for (const auto& command : commands) {
    visible.add_program(command.front(), search_path);
    for (const std::string& word : command) visible.add_files_named_in(word);
  }
  for (const auto& [name, value] : environment) {
    visible.add_files_named_in(value);
    if (name.ends_with("PATH"))
      for (const std::string& directory : host_directories_in(value)) visible.add_directory(directory);
  }
}

}  // namespace faultline
