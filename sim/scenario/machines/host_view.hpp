// host_view.hpp: the host's file system, as an input of a run.
//
// Every host lookup that can affect a machine goes through a HostView. `faultline pack` records these lookups and
// copies the entries into a *snapshot*, a directory with the host's layout. A view of that snapshot returns the same
// results on another computer, so the same code builds the same machine there.
#pragma once
#include <sys/stat.h>

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace faultline {

/// A regular file, a directory or a symbolic link. Machines see no other kind of host file.
struct HostEntry {
  mode_t mode = 0;
  std::uint64_t size = 0;
  std::int64_t modified = 0;  ///< in seconds since 1970
  std::string target{};       ///< of a symbolic link
  bool is_omitted = false;    ///< a snapshot contains only this file's metadata
};

class HostView {
 public:
  /// `snapshot` is a canonical path, or empty for the host itself.
  explicit HostView(std::string snapshot = {}) : snapshot_(std::move(snapshot)) {}

  const std::string& snapshot() const { return snapshot_; }
  /// Converts a canonical path of the view to the path that open() needs.
  std::string real_path(const std::string& path) const { return snapshot_ + path; }
  /// The inverse of real_path(). A path outside the snapshot is returned unchanged.
  std::string view_path(const std::string& real) const;

  /// Like lstat(). The parent directory's path must be canonical.
  std::optional<HostEntry> entry(const std::string& path) const;
  /// Lists a directory, whose path must be canonical.
  std::set<std::string> names(const std::string& directory) const;
  /// Like realpath(), but never leaves the snapshot. Returns "" if the path is relative or does not exist.
  /// `visited` receives each entry on the way, including symbolic links.
  std::string resolve(const std::string& path, std::vector<std::string>* visited = nullptr) const;
  /// The type and permissions as stat() returns them, or 0 if the path does not exist.
  mode_t mode(const std::string& path) const;

 private:
  std::string snapshot_;
};

/// While it exists, collects the entries that any HostView finds. Only one run may be in progress then.
class HostRecording {
 public:
  HostRecording();
  ~HostRecording();
  HostRecording(const HostRecording&) = delete;
  HostRecording& operator=(const HostRecording&) = delete;

  std::map<std::string, HostEntry> entries;

 private:
  HostRecording* outer_;
};

/// What a snapshot stores instead of the content of a file that the run did not read.
std::string omitted_file_text(std::uint64_t size);

/// Whether this path belongs to a Python installation or virtual environment.
bool is_in_python_library(std::string_view path);
/// Whether machines do not see this entry of a host directory. Caches come and go with native runs, but installed
/// libraries take too long to compile in each run. So do prepared directories other than the project, which show all.
bool is_hidden_cache(std::string_view directory, std::string_view name);
inline constexpr std::string_view python_cache_directory = "__pycache__";

}  // namespace faultline
