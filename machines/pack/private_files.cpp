#include "machines/pack/private_files.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "machines/computer/machine_setup.hpp"
#include "machines/host/machine_programs.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/machines/project_paths.hpp"
#include "sim/scenario/machines/secret_filter.hpp"

namespace faultline {
namespace {

std::string canonical_or_empty(const std::filesystem::path& path) {
  std::error_code none;
  return std::filesystem::canonical(path, none);
}

bool is_elf_file(const std::string& file) {
  constexpr std::string_view magic = "\177ELF";
  std::string start(magic.size(), '\0');
  return std::ifstream(file, std::ios::binary).read(start.data(), std::ssize(start)) && start == magic;
}

/// The Git work tree around a directory, unless that is the home directory with its dotfiles. Otherwise the directory.
std::string project_around(const std::string& directory, const std::string& home) {
  std::error_code none;
  for (std::filesystem::path path = directory; path.has_filename() && path != home; path = path.parent_path())
    if (std::filesystem::exists(path / ".git", none)) return path;
  return directory;
}

class PrivateFiles {
 public:
  PrivateFiles(const Scenario& scenario, const RunFacts& run) : secrets_(scenario) {
    if (const char* const home = std::getenv("HOME"); home && std::string_view(home) != "/")
      home_ = canonical_or_empty(home);
    projects_.insert(project_around(canonical_or_empty(project_directory_of(scenario)), home_));
    for (const PlacedMachine& machine : placed_machines(scenario)) {
      const kernel::MachineSetup setup = setup_of_machine(scenario, machine.process);
      projects_.insert(project_around(canonical_or_empty(setup.here), home_));
      if (setup.root != "/") roots_.insert(canonical_or_empty(setup.root));
      for (const kernel::MachineSetup::File& file : setup.files)
        if (is_at_or_below(file.path, "/run/secrets")) mounted_secrets_.insert(canonical_or_empty(file.from));
    }
    projects_.erase(home_);
    for (const auto& [name, file] : run.programs) add_program(file);
    for (const std::string& file : files_of_machine_programs(scenario))
      if ((HostView().mode(file) & S_IXUSR) != 0) add_program(file);
  }

  bool contains(const std::string& file) const {
    if (std::filesystem::path(file).filename().native().starts_with('.') || below(mounted_secrets_, file)) return true;
    if (is_of_program(file)) return false;
    if (const auto inside = below(roots_, file)) return inside->contains("/.");
    if (const auto inside = below(projects_, file)) return inside->contains("/.") || contains_secret(file);
    return file.contains("/.") || below({home_}, file);
  }

 private:
  /// The rest of the path after the innermost of the directories that contains it.
  static std::optional<std::string> below(const std::set<std::string>& directories, const std::string& file) {
    std::optional<std::string> rest;
    for (const std::string& directory : directories)
      if (!directory.empty() && is_at_or_below(file, directory)) rest = file.substr(directory.size());
    return rest;
  }

  /// Only some directories beside bin/ count, because ~/.local and ~/.cargo also contain credentials.
  void add_program(const std::filesystem::path& file) {
    programs_.insert(canonical_or_empty(file));
    if (file.parent_path().filename() != "bin") return;
    for (const char* const directory : {"bin", "lib", "lib64", "libexec"})
      programs_.insert(canonical_or_empty(file.parent_path().parent_path() / directory));
  }

  bool is_of_program(const std::string& file) const {
    return below(programs_, file) || is_in_python_library(file) || file.ends_with("/pyvenv.cfg") ||
           file.contains("/node_modules/") || file.ends_with(".jar") || is_elf_file(file);
  }

  bool contains_secret(const std::string& file) const {
    if (secrets_.empty()) return false;
    std::ostringstream content;
    content << std::ifstream(file, std::ios::binary).rdbuf();
    return secrets_.occurs_in(content.view());
  }

  SecretFilter secrets_;
  std::string home_;
  std::set<std::string> projects_, roots_, programs_, mounted_secrets_;
};

}  // namespace

std::vector<std::string> find_private_files(const Scenario& scenario, const RunFacts& run) {
  const PrivateFiles private_files(scenario, run);
  std::vector<std::string> files = run.host_files;
  std::erase_if(
      files, [&](const std::string& file) { return !S_ISREG(HostView().mode(file)) || !private_files.contains(file); });
  return files;
}

}  // namespace faultline
