// archive_reader.hpp: reads a tar file or a compressed stream with libarchive. Errors throw std::runtime_error.
#pragma once
#include <sys/types.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

struct archive;

namespace faultline::tools {

class ArchiveReader {
 public:
  enum class Format : std::uint8_t {
    Tar,
    Raw  ///< the whole file is the only entry
  };
  struct Entry {
    std::string path;
    mode_t mode;
    std::int64_t size, modified;
    std::string symlink, hardlink;  ///< the target, if it is such a link
  };

  /// The file may be compressed with gzip or zstd.
  ArchiveReader(const std::string& file, Format);

  std::optional<Entry> next();
  /// Returns the next part of the entry's content, or "" at its end.
  std::string read();
  /// Writes the rest of the content to a file that must not exist, not even as a symbolic link.
  void save(const std::string& path);

 private:
  long check(long result) const;

  std::shared_ptr<archive> archive_;
};

}  // namespace faultline::tools
