#include "machines/images/archive_reader.hpp"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>

#include "machines/pack/libarchive.hpp"

namespace faultline {

void ExpansionLimit::add_output(std::uint64_t bytes) {
  // Layers of programs expand about threefold, and small ones with a preallocated database far more.
  constexpr std::uint64_t most_expansion = 100, always_allowed_bytes = 256 << 20;
  const std::uint64_t most = std::max(always_allowed_bytes, most_expansion * input_);
  if (bytes > most - output_)
    throw std::runtime_error("it expands to more than 256 MiB and 100 times its size, which is the limit");
  output_ += bytes;
}

constexpr std::size_t archive_reader_block_size = 1 << 16;

ArchiveReader::ArchiveReader(const std::string& file, Format format)
    : archive_(LIBARCHIVE(archive_read_new)(), LIBARCHIVE(archive_read_free)),
      is_raw_(format == Format::Raw) {
  std::error_code missing;  // libarchive reports that
  const std::uintmax_t size = std::filesystem::file_size(file, missing);
  expansion_.add_input(missing ? 0 : size);
  archive* const in = archive_.get();
  check(LIBARCHIVE(archive_read_support_filter_gzip)(in));
  check(LIBARCHIVE(archive_read_support_filter_zstd)(in));
  check(LIBARCHIVE(archive_read_support_format_empty)(in));
  if (format == Format::Tar) check(LIBARCHIVE(archive_read_support_format_tar)(in));
  else check(LIBARCHIVE(archive_read_support_format_raw)(in));
  check(LIBARCHIVE(archive_read_open_filename)(in, file.c_str(), archive_reader_block_size));
}

std::optional<ArchiveReader::Entry> ArchiveReader::next() {
  archive_entry* header = nullptr;
  const long result = check(LIBARCHIVE(archive_read_next_header)(archive_.get(), &header));
  if (result == ARCHIVE_EOF) return std::nullopt;
  if (result == ARCHIVE_RETRY) throw std::runtime_error("a tar header is damaged");
  expansion_.add_output(LIBARCHIVE(archive_entry_size)(header));  // 0 for a raw stream
  const auto text = [](const char* value) { return std::string(value ? value : ""); };
  return Entry{.path = text(LIBARCHIVE(archive_entry_pathname)(header)),
               .mode = LIBARCHIVE(archive_entry_mode)(header),
               .size = LIBARCHIVE(archive_entry_size)(header),
               .modified = LIBARCHIVE(archive_entry_mtime)(header),
               .symlink = text(LIBARCHIVE(archive_entry_symlink)(header)),
               .hardlink = text(LIBARCHIVE(archive_entry_hardlink)(header))};
}

std::string ArchiveReader::read() {
  std::string part(archive_reader_block_size, '\0');
  const long size = check(LIBARCHIVE(archive_read_data)(archive_.get(), part.data(), part.size()));
  if (size < 0) throw std::runtime_error("the content of a tar entry is damaged");
  if (is_raw_) expansion_.add_output(size);
  part.resize(size);
  return part;
}

/// A warning is no error, because libarchive warns of each name that is not ASCII, and then keeps its bytes.
long ArchiveReader::check(long result) const {
  if (result >= ARCHIVE_WARN) return result;
  const char* const cause = LIBARCHIVE(archive_error_string)(archive_.get());
  throw std::runtime_error(cause ? cause : "the archive cannot be decoded");
}

void ArchiveReader::save(const std::string& path) {
  const auto require = [&](bool succeeded) {
    if (!succeeded) throw ImageWriteError(path);
  };
  const std::unique_ptr<FILE, int (*)(FILE*)> out(std::fopen(path.c_str(), "wxe"), std::fclose);
  require(out != nullptr);
  for (std::string part = read(); !part.empty(); part = read())
    require(std::fwrite(part.data(), part.size(), 1, out.get()) == 1);
  require(std::fflush(out.get()) == 0);
}

}  // namespace faultline
