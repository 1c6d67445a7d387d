// tar_archive.hpp: writes and safely extracts the gzipped tar files of `faultline pack`.
//
// The last member is a checksum of all others, because libarchive does not verify gzip's CRC. All functions throw
// std::runtime_error with a message for users, also in a build without libarchive.
#pragma once
#include <atomic>
#include <map>
#include <string>

#include "sim/scenario/machines/host_view.hpp"

namespace faultline {

struct TarMember {
  HostEntry entry{};
  std::string source{};  ///< the file with a regular member's content; if empty, the content is `text`
  std::string text{};
};

/// The members are keyed by relative paths, and include all their parent directories.
void write_tar_archive(const std::string& file, const std::map<std::string, TarMember>& members);

/// Extracts into a directory that is empty or new, and removes what it created if it fails or `stop` is set.
/// A member is only ever created, never replaced, and only in a directory that this call created. So nothing is written
/// outside the target, whatever paths and links the archive contains.
void extract_tar_archive(const std::string& file, const std::string& target, const std::atomic<bool>& stop);

}  // namespace faultline
