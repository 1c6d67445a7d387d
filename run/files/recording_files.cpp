#include "run/files/recording_files.hpp"

#include <algorithm>
#include <string>

namespace faultline {

std::vector<std::filesystem::path> files_of_ranks(const std::filesystem::path& folder) {
  std::vector<std::filesystem::path> files;
  std::error_code problem;
  for (std::filesystem::directory_iterator at(folder, problem), end; !problem && at != end; at.increment(problem))
    if (is_written_by_rank(at->path())) files.push_back(at->path());
  return files;
}

bool has_recordings(const std::filesystem::path& folder) {
  return std::ranges::any_of(files_of_ranks(folder), [](const auto& file) { return file.extension() == ".recording"; });
}

bool is_written_by_rank(const std::filesystem::path& file) {
  const std::string name = file.filename().string(), ending = file.extension().string();
  if (name.starts_with("program-")) return ending == ".output";
  if (name.starts_with("process-")) return ending == ".disk";
  if (!name.starts_with("rank-")) return name == "judged";
  return ending == ".recording" || ending == ".json" || ending == ".disk" || ending == ".pid" || ending == ".leader";
}

}  // namespace faultline
