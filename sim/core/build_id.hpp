// build_id.hpp: identifies the build of this program, and other files, by their bytes.
#pragma once
#include <cstdint>
#include <limits>
#include <string>

namespace faultline {

/// Returns a hash (XXH3) of the file, or of its first `most_bytes`. Throws std::runtime_error if it cannot be read.
std::uint64_t hash_of_file(const std::string& file,
                           std::uint64_t most_bytes = std::numeric_limits<std::uint64_t>::max());

/// Returns a hash of the executable file of this process. Only the first call reads the file.
std::uint64_t build_id();

}  // namespace faultline
