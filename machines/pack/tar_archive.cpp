#include "machines/pack/tar_archive.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <memory>
#include <sstream>
#include <stdexcept>

#include "machines/pack/libarchive.hpp"
#include "run/trace/text.hpp"
#include "sim/core/hash.hpp"

namespace faultline {
namespace {

constexpr const char* checksum_member = "checksum";
constexpr std::size_t tar_chunk_size = 1 << 16;  // part of the format, because the checksum is chained by chunks

class TarChecksum {
 public:
  void add(std::string_view bytes) { value_ = mix(value_ + hash_of(bytes)); }
  void add(const std::string& path, const HostEntry& entry) {
    for (const std::string& field : {path, entry.target, std::to_string(entry.mode), std::to_string(entry.modified)})
      add(field);
  }
  std::string text() const { return digest_text(value_) + "\n"; }

 private:
  std::uint64_t value_ = 0;
};

std::string text_or_empty(const char* text) { return text ? text : ""; }

class TarWriter {
 public:
  explicit TarWriter(const std::string& file) {
    check(LIBARCHIVE(archive_write_add_filter_gzip)(tar_.get()));
    check(LIBARCHIVE(archive_write_set_filter_option)(tar_.get(), "gzip", "timestamp", nullptr));
    check(
        LIBARCHIVE(archive_write_set_format_gnutar)(tar_.get()));  // unlike pax, it stores names as bytes in any locale
    check(LIBARCHIVE(archive_write_open_filename)(tar_.get(), file.c_str()));
  }

  void add(const std::string& path, const TarMember& member) {
    const std::uint64_t size = member.source.empty() ? member.text.size() : member.entry.size;
    const std::unique_ptr<archive_entry, decltype(&archive_entry_free)> header(LIBARCHIVE(archive_entry_new)(),
                                                                               LIBARCHIVE(archive_entry_free));
    LIBARCHIVE(archive_entry_set_pathname)(header.get(), path.c_str());
    LIBARCHIVE(archive_entry_set_mode)(header.get(), member.entry.mode);
    LIBARCHIVE(archive_entry_set_mtime)(header.get(), member.entry.modified, 0);
    LIBARCHIVE(archive_entry_set_size)(header.get(), static_cast<la_int64_t>(size));
    if (S_ISLNK(member.entry.mode)) LIBARCHIVE(archive_entry_set_symlink)(header.get(), member.entry.target.c_str());
    check(LIBARCHIVE(archive_write_header)(tar_.get(), header.get()));
    checksum_.add(path, member.entry);
    const bool is_complete =
        member.source.empty() ? copy(std::istringstream(member.text), size) : copy(std::ifstream(member.source), size);
    if (!is_complete) throw std::runtime_error(member.source + " changed or became unreadable after the run");
  }

  void finish() {
    add(checksum_member, {.entry = {.mode = S_IFREG | 0644}, .text = checksum_.text()});
    check(LIBARCHIVE(archive_write_close)(tar_.get()));
  }

 private:
  bool copy(std::istream&& in, std::uint64_t size) {
    for (std::string chunk; size > 0; size -= chunk.size()) {
      chunk.resize(std::min<std::uint64_t>(size, tar_chunk_size));
      if (!in.read(chunk.data(), std::ssize(chunk))) return false;
      check(LIBARCHIVE(archive_write_data)(tar_.get(), chunk.data(), chunk.size()));
      checksum_.add(chunk);
    }
    return true;
  }

  void check(la_ssize_t result) const {
    if (result >= 0) return;
    throw std::runtime_error(
        "cannot write the archive: " + text_or_empty(LIBARCHIVE(archive_error_string)(tar_.get())) + " (" +
        std::strerror(LIBARCHIVE(archive_errno)(tar_.get())) + ")");
  }

  std::unique_ptr<archive, decltype(&archive_write_free)> tar_{LIBARCHIVE(archive_write_new)(),
                                                               LIBARCHIVE(archive_write_free)};
  TarChecksum checksum_;
};

class TarExtractor {
 public:
  TarExtractor(std::string file, const std::string& target, const std::atomic<bool>& stop)
      : file_(std::move(file)),
        target_(target),
        stop_(stop) {
    if (access(file_.c_str(), R_OK) != 0) throw std::runtime_error(file_ + " cannot be read: " + std::strerror(errno));
    check(LIBARCHIVE(archive_read_support_filter_gzip)(tar_.get()));
    check(LIBARCHIVE(archive_read_support_format_tar)(tar_.get()));
    check(LIBARCHIVE(archive_read_open_filename)(tar_.get(), file_.c_str(), tar_chunk_size));
  }

  void extract_all() {
    for (archive_entry* header = nullptr;
         check(LIBARCHIVE(archive_read_next_header)(tar_.get(), &header)) != ARCHIVE_EOF;) {
      member_ = text_or_empty(LIBARCHIVE(archive_entry_pathname)(header));
      if (member_.ends_with('/')) member_.pop_back();
      if (member_ == checksum_member) {
        if (read_chunk() != checksum_.text()) reject("the content does not match the checksum");
        return;
      }
      if (LIBARCHIVE(archive_entry_hardlink)(header)) reject("hard links are not allowed");
      extract({.mode = LIBARCHIVE(archive_entry_mode)(header),
               .modified = LIBARCHIVE(archive_entry_mtime)(header),
               .target = text_or_empty(LIBARCHIVE(archive_entry_symlink)(header))});
    }
    reject("it ends without a checksum");
  }

 private:
  void extract(const HostEntry& entry) {
    const std::filesystem::path relative = member_, name = relative.filename(), path = target_ / relative;
    if (!directories_.contains(relative.parent_path()) || name.empty() || name == "." || name == "..")
      reject("the path is not inside a directory of the archive");
    checksum_.add(member_, entry);
    if (S_ISDIR(entry.mode)) {
      check_written(mkdir(path.c_str(), 0700) == 0 && chmod(path.c_str(), (entry.mode & 0755) | 0700) == 0);
      directories_.insert(member_);
    } else if (S_ISLNK(entry.mode)) {
      check_written(symlink(entry.target.c_str(), path.c_str()) == 0);
    } else if (S_ISREG(entry.mode)) {
      extract_file(path, entry);
    } else {
      reject("it is not a file, directory or symbolic link");
    }
  }

  void extract_file(const std::filesystem::path& path, const HostEntry& entry) {
    const std::unique_ptr<FILE, int (*)(FILE*)> out(std::fopen(path.c_str(), "wxe"), std::fclose);
    check_written(out != nullptr);
    for (std::string chunk = read_chunk(); !chunk.empty(); chunk = read_chunk()) {
      check_written(std::fwrite(chunk.data(), chunk.size(), 1, out.get()) == 1);
      checksum_.add(chunk);
    }
    const timespec times[] = {{0, UTIME_OMIT}, {entry.modified, 0}};
    check_written(std::fflush(out.get()) == 0 && fchmod(fileno(out.get()), (entry.mode & 0755) | S_IRUSR) == 0 &&
                  futimens(fileno(out.get()), times) == 0);
  }

  /// Returns a whole chunk, except at the end of the member.
  std::string read_chunk() {
    buffer_.resize(tar_chunk_size);
    return buffer_.substr(0, check(LIBARCHIVE(archive_read_data)(tar_.get(), buffer_.data(), buffer_.size())));
  }

  la_ssize_t check(la_ssize_t result) const {
    if (stop_) throw std::runtime_error("interrupted, so nothing was unpacked");
    if (result >= 0) return result;
    const char* const cause = LIBARCHIVE(archive_error_string)(tar_.get());
    reject(cause ? cause : "it cannot be decoded");
  }

  void check_written(bool succeeded) const {
    if (succeeded) return;
    if (errno == EEXIST) reject("the path occurs twice");
    const std::string cause = std::strerror(errno);
    throw std::runtime_error("cannot unpack " + (target_ / member_).string() + ": " + cause);
  }

  [[noreturn]] void reject(const std::string& cause) const {
    throw std::runtime_error(file_ + " is damaged, or was not written by `faultline pack`: " +
                             (member_.empty() ? "" : "at " + member_ + ", ") + cause);
  }

  std::unique_ptr<archive, decltype(&archive_read_free)> tar_{LIBARCHIVE(archive_read_new)(),
                                                              LIBARCHIVE(archive_read_free)};
  std::string file_, member_, buffer_;
  std::filesystem::path target_;
  const std::atomic<bool>& stop_;
  std::set<std::string> directories_{""};
  TarChecksum checksum_;
};

}  // namespace

void write_tar_archive(const std::string& file, const std::map<std::string, TarMember>& members) {
  TarWriter writer(file);
  for (const auto& [path, member] : members) writer.add(path, member);
  writer.finish();
}

void extract_tar_archive(const std::string& file, const std::string& target, const std::atomic<bool>& stop) {
  TarExtractor extractor(file, target, stop);
  const bool is_new = std::filesystem::create_directories(target);
  if (!std::filesystem::is_empty(target))
    throw std::runtime_error("cannot unpack into " + target + ": it is not empty");
  try {
    extractor.extract_all();
  } catch (const std::runtime_error&) {
    std::error_code ignored;
    for (const auto& entry : std::filesystem::directory_iterator(target, ignored))
      std::filesystem::remove_all(entry, ignored);
    if (is_new) std::filesystem::remove(target, ignored);
    throw;
  }
}

}  // namespace faultline
