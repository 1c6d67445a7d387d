#include "sim/scenario/machines/host_view.hpp"

#include <charconv>
#include <filesystem>
#include <fstream>
#include <utility>

#include "sim/scenario/machines/project_paths.hpp"

namespace faultline {
namespace {

HostRecording* current_host_recording = nullptr;

constexpr std::string_view omitted_file_prefix = "omitted by faultline pack, size ";

/// Returns the original size if the file contains omitted_file_text().
std::optional<std::uint64_t> size_of_omitted_file(const std::string& file, std::uint64_t stored_size) {
  if (stored_size > omitted_file_text(UINT64_MAX).size()) return {};
  std::string line;
  std::getline(std::ifstream(file), line);
  if (!line.starts_with(omitted_file_prefix)) return {};
  std::uint64_t size = 0;
  std::from_chars(line.data() + omitted_file_prefix.size(), line.data() + line.size(), size);
  return size;
}

/// Whether the file has the layout in which Faultline saves a failure of machines.
bool is_saved_failure_file(const std::filesystem::directory_entry& file) {
  std::error_code error;
  if (file.path().extension() != ".json" || !file.is_regular_file(error)) return false;
  constexpr std::string_view beginning = "{\n  \"version\": ";
  std::ifstream in(file.path());
  std::string line(beginning.size(), '\0');
  if (!in.read(line.data(), std::ssize(line)) || line != beginning) return false;
  while (std::getline(in, line))
    if (line == R"(  "host": {)") return std::getline(in, line) && line.starts_with(R"(    "processor": )");
  return false;
}

}  // namespace

std::string HostView::view_path(const std::string& real) const {
  if (snapshot_.empty() || !is_at_or_below(real, snapshot_)) return real;
  return real == snapshot_ ? "/" : real.substr(snapshot_.size());
}

std::optional<HostEntry> HostView::entry(const std::string& path) const {
  const std::string real = real_path(path);
  struct stat status{};
  if (lstat(real.c_str(), &status) != 0) return {};
  // Write permissions for others depend on the umask of the user who checked the project out.
  HostEntry found{.mode = status.st_mode & (S_IFMT | 0755), .modified = status.st_mtime};
  if (S_ISREG(found.mode)) {
    const auto original_size = snapshot_.empty() ? std::nullopt : size_of_omitted_file(real, status.st_size);
    found.size = original_size.value_or(status.st_size);
    found.is_omitted = original_size.has_value();
  } else if (S_ISLNK(found.mode)) {
    std::error_code error;
    found.mode |= 0777;
    found.target = std::filesystem::read_symlink(real, error);
  } else if (!S_ISDIR(found.mode)) {
    return {};
  }
  if (current_host_recording) current_host_recording->entries.emplace(path, found);
  return found;
}

std::set<std::string> HostView::names(const std::string& directory) const {
  std::set<std::string> found;
  std::error_code error;
  for (std::filesystem::directory_iterator at(real_path(directory), error), end; !error && at != end;
       at.increment(error))
    if (!is_saved_failure_file(*at)) found.insert(at->path().filename());  // or saving a run would change it
  return found;
}

std::string HostView::resolve(const std::string& path, std::vector<std::string>* visited) const {
  if (!path.starts_with('/')) return {};
  int links_left = 40;  // as in Linux
  std::filesystem::path resolved = "/";
  for (std::string rest = path + "/"; !rest.empty();) {
    const std::string name = rest.substr(0, rest.find('/'));
    rest.erase(0, name.size() + 1);
    if (name == "..") resolved = resolved.parent_path();
    if (name.empty() || name == "." || name == "..") continue;
    const auto found = entry(resolved / name);
    if (!found) return {};
    if (visited) visited->push_back(resolved / name);
    if (S_ISLNK(found->mode)) {
      if (--links_left < 0) return {};
      if (found->target.starts_with('/')) resolved = "/";
      rest.insert(0, found->target + "/");
    } else {
      resolved /= name;
    }
  }
  return resolved;
}

mode_t HostView::mode(const std::string& path) const {
  const std::string resolved = resolve(path);
  return resolved.empty() ? 0 : entry(resolved).value_or(HostEntry{}).mode;
}

HostRecording::HostRecording() : outer_(std::exchange(current_host_recording, this)) {}

HostRecording::~HostRecording() { current_host_recording = outer_; }

std::string omitted_file_text(std::uint64_t size) {
  return std::string(omitted_file_prefix) + std::to_string(size) + "\n";
}

bool is_in_python_library(std::string_view path) {
  for (const std::string_view part : {"/lib/python2", "/lib/python3", "/lib64/python3", "/lib/pypy", "/site-packages"})
    if (path.find(part) != path.npos) return true;
  return false;
}

bool is_hidden_cache(std::string_view directory, std::string_view name) {
  if (name == python_cache_directory) return !is_in_python_library(directory);
  return name == ".pytest_cache" || name == ".mypy_cache" || name == ".ruff_cache";
}

}  // namespace faultline
