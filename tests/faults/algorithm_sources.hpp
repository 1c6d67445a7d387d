// algorithm_sources.hpp: which files of protocols/ hold the code of an algorithm.
#pragma once
#include <filesystem>
#include <string>

#include "sim/process/algorithm_info.hpp"
#include "tests/support/folder.hpp"

namespace faultline::test {

/// Is `file`, such as "protocols/replication/raft.hpp", a source of the algorithm? The catalogue knows no files. So the
/// main file is the one that has the algorithm's title as a string. If that is a header such as raft.hpp, then raft.cpp
/// and raft_*.cpp are sources too. A file that does not exist has no title.
inline bool is_source_of(const std::string& file, const Algorithm& algorithm) {
  if (!file.starts_with("protocols/")) return false;
  const std::string title = '"' + std::string(algorithm.about.title) + '"';
  const auto has_title = [&](const std::filesystem::path& path) {
    return std::filesystem::is_regular_file(path) && testing::read(path).find(title) != std::string::npos;
  };
  const std::filesystem::path path(file);
  const std::string stem = path.stem().string();
  return has_title(path) || has_title(path.parent_path() / (stem.substr(0, stem.find('_')) + ".hpp"));
}

}  // namespace faultline::test
