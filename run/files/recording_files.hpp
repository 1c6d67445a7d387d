// recording_files.hpp: recognizes the files that the ranks of a recorded run write.
#pragma once
#include <filesystem>
#include <vector>

namespace faultline {

/// The files in the folder for which is_written_by_rank() is true.
std::vector<std::filesystem::path> files_of_ranks(const std::filesystem::path& folder);

/// Has the folder the recording of at least one rank?
bool has_recordings(const std::filesystem::path& folder);

/// Does it have the name of a file that belongs to a recorded run, such as rank-0.disk?
bool is_written_by_rank(const std::filesystem::path& file);

}  // namespace faultline
