// archive_reader.hpp: reads a tar file or a compressed stream with libarchive. Errors throw std::runtime_error.
#pragma once
#include <sys/types.h>

#include <cerrno>
#include <cstdint>
#include <cstring>
#include <memory>
#include <optional>
#include <string>

struct archive;

namespace faultline {

/// The fault of the cache and not of the image, so it is no std::runtime_error.
class ImageWriteError : public std::exception {
 public:
  /// Takes the cause from errno.
  explicit ImageWriteError(const std::string& path) : message_("cannot write " + path + ": " + std::strerror(errno)) {}
  const char* what() const noexcept override { return message_.c_str(); }

 private:
  std::string message_;
};

/// Keeps a small input from filling the disk.
class ExpansionLimit {
 public:
  void add_input(std::uint64_t bytes) { input_ += bytes; }
  /// Throws std::runtime_error beyond the limit.
  void add_output(std::uint64_t bytes);

 private:
  std::uint64_t input_ = 0, output_ = 0;
};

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
  bool is_raw_ = false;
  ExpansionLimit expansion_;
};

}  // namespace faultline
