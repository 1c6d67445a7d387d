// load_recordings.hpp: reads the recordings of a run that MPI ranks have made.
#pragma once
#include <filesystem>

#include "run/files/recording_files.hpp"
#include "run/load/load.hpp"
#include "sim/recording/recording.hpp"

namespace faultline {

/// A recorded run: its scenario, its seed, and a recording for each process.
struct Recorded {
  Loaded loaded;
  std::uint64_t seed = 0;
  std::vector<Recording> recordings;
};

/// The sentence for a user who has named the recording of one rank in place of the folder.
std::string only_one_rank(const std::string& file);

/// Reads all recordings of a run, by rank. Returns a sentence if that is impossible.
std::variant<std::vector<Recording>, std::string> read_recordings(const std::filesystem::path& folder);

/// Returns the recorded run, for a replay. If that is impossible, returns a sentence, or the problems of its scenario.
std::variant<Recorded, std::string, std::vector<Problem>> load_recordings(const std::string& folder);

}  // namespace faultline
