#include "machines/images/image_layers.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <deque>
#include <fstream>
#include <set>
#include <utility>

#include "machines/images/archive_reader.hpp"
#include "machines/images/sha256.hpp"

namespace faultline {
namespace {

constexpr std::string_view whiteout_prefix = ".wh.", opaque_whiteout = ".wh..wh..opq";

class LayerWriter {
 public:
  using Path = std::filesystem::path;
  explicit LayerWriter(Path root) : root_(std::move(root)) {}

  /// A whiteout hides only what lower layers contain, wherever it is in its layer. So all removals come first.
  void apply(const Path& layer) {
    for (const bool removes : {true, false}) {
      ArchiveReader tar(layer, ArchiveReader::Format::Tar);
      while (const auto entry = tar.next()) {
        try {
          if (removes) remove_hidden(*entry);
          else add(*entry, tar);
        } catch (const std::runtime_error& error) {
          throw std::runtime_error("at " + entry->path + ", " + error.what());
        }
      }
    }
  }

 private:
  /// Returns a path that is relative to the root, and empty for the root itself.
  static Path relative_name(const std::string& written) {
    Path name;
    for (const Path& part : Path(written).relative_path().lexically_normal()) {
      if (part == "..") throw std::runtime_error("the path " + written + " leaves the root");
      if (!part.empty() && part != ".") name /= part;
    }
    return name;
  }

  /// Returns the real path of a name, in which only the last part can be a symbolic link.
  Path locate(const Path& name) const {
    constexpr int most_links = 40;  // as in Linux
    const Path parent = name.parent_path();
    std::deque<Path> rest(parent.begin(), parent.end());
    Path at = root_;
    for (int links = 0; !rest.empty();) {
      const Path part = rest.front();
      rest.pop_front();
      if (part.empty() || part == ".") continue;
      if (part == "/" || part == "..") {
        at = part == "/" || at == root_ ? root_ : at.parent_path();
      } else if (std::filesystem::is_symlink(at / part)) {
        if (++links > most_links) throw std::runtime_error("the path has too many symbolic links");
        const Path target = std::filesystem::read_symlink(at / part);
        rest.insert(rest.begin(), target.begin(), target.end());
      } else {
        at /= part;
      }
    }
    return at / name.filename();
  }

  static bool is_real_directory(const Path& path) { return is_directory(std::filesystem::symlink_status(path)); }

  static void remove_if_present(const Path& path) {
    if (exists(std::filesystem::symlink_status(path))) std::filesystem::remove_all(path);
  }

  void remove_hidden(const ArchiveReader::Entry& entry) const {
    const Path name = relative_name(entry.path);
    const std::string last = name.filename();
    if (last == opaque_whiteout) {
      const Path directory = locate(name).parent_path();
      if (!is_real_directory(directory)) return;
      const std::vector<Path> hidden(std::filesystem::directory_iterator(directory), {});
      std::ranges::for_each(hidden, remove_if_present);
    } else if (last.starts_with(whiteout_prefix)) {
      const std::string hidden = last.substr(whiteout_prefix.size());
      if (hidden.empty() || hidden == "." || hidden == "..") throw std::runtime_error("the whiteout names no file");
      remove_if_present(locate(name).parent_path() / hidden);
    } else if (S_ISDIR(entry.mode) && !name.empty()) {  // whiteouts below it must not follow a link that it replaces
      if (const Path path = locate(name); !is_real_directory(path)) remove_if_present(path);
    }
  }

  void add(const ArchiveReader::Entry& entry, ArchiveReader& tar) {
    const Path name = relative_name(entry.path);
    if (name.empty() || name.filename().native().starts_with(whiteout_prefix)) return;
    const Path path = locate(name);
    create_parents(path);
    if (!S_ISDIR(entry.mode) || !is_real_directory(path)) remove_if_present(path);
    if (!entry.hardlink.empty()) {
      const Path target = locate(relative_name(entry.hardlink));
      if (!skipped_.contains(target)) require(linkat(AT_FDCWD, target.c_str(), AT_FDCWD, path.c_str(), 0) == 0);
    } else if (S_ISDIR(entry.mode)) {
      std::filesystem::create_directory(path);
      require(chmod(path.c_str(), (entry.mode & 01777) | S_IRWXU) == 0);
    } else if (S_ISLNK(entry.mode)) {
      require(symlink(entry.symlink.c_str(), path.c_str()) == 0);
    } else if (S_ISREG(entry.mode)) {
      tar.save(path);
      const timespec times[] = {{0, UTIME_OMIT}, {entry.modified, 0}};  // Python's bytecode caches depend on it
      require(chmod(path.c_str(), (entry.mode & 0777) | S_IRUSR) == 0 &&
              utimensat(AT_FDCWD, path.c_str(), times, 0) == 0);
    } else {
      skipped_.insert(path);
    }
    if (exists(std::filesystem::symlink_status(path))) skipped_.erase(path);
  }

  /// Their permissions do not depend on the umask.
  static void create_parents(const Path& path) {
    const Path parent = path.parent_path();
    if (is_real_directory(parent)) return;
    create_parents(parent);
    require(mkdir(parent.c_str(), 0) == 0 && chmod(parent.c_str(), 0755) == 0);
  }

  static void require(bool succeeded) {
    if (!succeeded) throw std::runtime_error(std::string("the entry cannot be created: ") + std::strerror(errno));
  }

  Path root_;
  std::set<Path> skipped_;  // a hard link to one of these is skipped too
};

/// libarchive does not verify gzip's CRC, and the cache must contain what its name promises.
void decompress_layer(const std::string& file, const std::string& digest, const std::string& target) {
  ArchiveReader stream(file, ArchiveReader::Format::Raw);
  std::ofstream out(target);
  const bool has_data = stream.next().has_value();
  const std::string actual = sha256_of_stream([&] {
    std::string part = has_data ? stream.read() : "";
    out << part;
    return part;
  });
  if (!out.flush()) throw ImageWriteError(target);
  if (actual != digest)
    throw std::runtime_error("it does not match its digest, or is compressed with neither gzip nor zstd");
}

}  // namespace

void apply_image_layers(const ImageSource& source, const ImageManifest& manifest, const std::filesystem::path& root,
                        const std::filesystem::path& scratch) {
  std::filesystem::create_directory(root);
  LayerWriter writer(root);
  ExpansionLimit expansion;  // an image may list a layer many times
  std::set<std::string> digests;
  for (const auto& [file, digest] : manifest.layers) {
    try {
      const std::filesystem::path blob = source.file(file, scratch / "blob");
      decompress_layer(blob, digest, scratch / "layer.tar");
      if (digests.insert(digest).second) expansion.add_input(file_size(blob));
      expansion.add_output(file_size(scratch / "layer.tar"));
      writer.apply(scratch / "layer.tar");
    } catch (const std::runtime_error& error) {
      throw std::runtime_error("layer " + file + ": " + error.what());
    }
  }
}

}  // namespace faultline
