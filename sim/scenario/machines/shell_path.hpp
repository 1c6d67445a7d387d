// shell_path.hpp: the directories in which the user's shell finds programs.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace faultline {

inline constexpr std::string_view standard_search_path = "/usr/local/bin:/usr/bin:/bin";
/// The PATH of a machine with its own root file system, as in a container.
inline constexpr std::string_view search_path_in_root = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// Splits at colons, and keeps empty entries. An empty list has no entries.
std::vector<std::string> split_search_path(std::string_view list);
std::string join_search_path(const std::vector<std::string>& directories);

/// Returns the entries of PATH in order, then the standard directories, each once and as an absolute path.
///
/// pyenv's shims are replaced by the versions that they select in this shell. On a machine they would select the
/// global version, because its environment and working directory differ.
std::vector<std::string> shell_search_path();

}  // namespace faultline
