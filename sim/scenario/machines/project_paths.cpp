#include "sim/scenario/machines/project_paths.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/scenario/machine_group.hpp"
#include "sim/scenario/machines/shell_path.hpp"

namespace faultline {
namespace {

/// Returns the path that relates to `to` as `path` relates to `from`.
std::string rebased_path(const std::filesystem::path& path, const std::filesystem::path& from,
                         const std::filesystem::path& to) {
  const std::filesystem::path result = (to / path.lexically_relative(from)).lexically_normal();
  return result.has_filename() ? result : result.parent_path();
}

std::string path_after_move(const std::string& path, const std::string& from, const std::string& to) {
  if (!path.starts_with('/') || !from.starts_with('/')) return path;
  // A path that shares only the root with the project, such as /usr/bin, belongs to the system.
  if (!path.starts_with(from.substr(0, from.find('/', 1)) + "/") && path != from) return path;
  const std::string moved = rebased_path(path, from, to);
  std::error_code error;
  return std::filesystem::exists(moved, error) ? moved : path;
}

}  // namespace

bool is_at_or_below(std::string_view path, std::string_view directory) {
  return path.starts_with(directory) && (path.size() == directory.size() || path[directory.size()] == '/');
}

bool leaves_fixed_ancestors(std::string_view relative) {
  const std::filesystem::path path = std::string(here_on_machines).append("/").append(relative);
  return !is_at_or_below(path.lexically_normal().native(), "/_");
}

std::string host_path_of(const std::string& path, const std::string& here) {
  std::string on_host = here;
  for (std::filesystem::path fixed = here_on_machines; fixed.has_filename(); fixed = fixed.parent_path()) {
    if (is_at_or_below(path, fixed.native())) return on_host + path.substr(fixed.native().size());
    on_host += "/..";
  }
  return path;
}

std::string machine_path_of(const std::string& path, const std::string& here, const HostView& host) {
  const std::string resolved = host.resolve(path);
  const std::filesystem::path start = host.resolve(here);
  std::filesystem::path fixed = here_on_machines;
  for (auto project = start; project.has_filename() && fixed.has_filename(); project = project.parent_path()) {
    if (is_at_or_below(resolved, project.native()) && (project == start || host.entry(project / ".git")))
      return rebased_path(resolved, start, here_on_machines);
    fixed = fixed.parent_path();
  }
  return path;
}

HostView host_view_of(const HostFacts& host) {
  if (host.snapshot.empty()) return HostView();
  const std::string snapshot = std::filesystem::path(host.directory) / host.snapshot;
  const std::string resolved = HostView().resolve(snapshot);
  return HostView(resolved.empty() ? snapshot : resolved);
}

void follow_moved_project(HostFacts& host, const std::string& to) {
  const std::string from = host.directory;
  if (from.empty() || to.empty() || from == to) return;
  const bool is_packed = !host.snapshot.empty();
  std::map<std::string, std::string> files;
  for (const auto& [path, hash] : host.files)
    files[is_packed ? rebased_path(path, from, to) : path_after_move(path, from, to)] = hash;
  host.files = std::move(files);
  host.directory = to;
  if (is_packed) return;  // its PATH is resolved inside the snapshot
  std::vector<std::string> directories = split_search_path(host.path);
  const std::vector<std::string> still_in_use = shell_search_path();
  for (std::string& directory : directories)
    if (!std::ranges::contains(still_in_use, directory)) directory = path_after_move(directory, from, to);
  host.path = join_search_path(directories);
}

}  // namespace faultline
