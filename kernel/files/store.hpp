// store.hpp: the bytes of files. This is the only part of files/ that changes something on the host.
//
// If the host fails, such as because its disk is full, these functions throw StoreError.
#pragma once
#include <sys/types.h>

#include <map>
#include <stdexcept>
#include "kernel/basics.hpp"
#include "kernel/files/ranges.hpp"

namespace faultline::kernel {

class Janitor;

struct StoreError : std::runtime_error {
  StoreError(const std::string& message, int error_number) : std::runtime_error(message), number(error_number) {}
  int number;  ///< the errno
};

/// A temporary folder with the files of one machine. It is locked as long as it is in use.
///
/// The store of a branch (snapshot/snapshot.hpp) starts empty. It reads each file from the snapshot that last changed
/// it, and copies the file before the first change.
class Store {
 public:
  static constexpr std::string_view prefix = "faultline-store-";

  /// Removes the stores that ended processes of this user have left. Each store does that at its start and end.
  static void remove_abandoned();

  Store();
  ~Store();
  Store(const Store&) = delete;
  Store& operator=(const Store&) = delete;

  const std::string& path() const { return path_; }
  /// Call this in a new branch. It changes path().
  void continue_in_branch();
  /// Copies the file into path() if it is still in the store of a snapshot.
  void copy_from_snapshot(const std::string& name);
  /// The absolute path of a file that is still in the store of a snapshot, and otherwise `file` itself.
  std::string locate(const std::string& file) const;
  /// The name of a file in this store or in that of a snapshot. Empty for any other absolute path.
  std::string name_of(const std::string& path) const;
  std::uint64_t own_bytes() const;  ///< that the files in path() occupy

  void write(const std::string& name, std::uint64_t offset, std::string_view bytes);
  std::string create();  ///< returns the name of a new, empty file
  void remove(const std::string& name);
  /// Creates or replaces a symbolic link to a name in the store, or to an absolute path of the host.
  void link(const std::string& name, const std::string& target) const;
  /// A real descriptor of a name in the store, or of an absolute path of the host, which it opens only for reading.
  /// Only a few stay open, so it is valid until the next but one call. Throws Errno if the host refuses a path.
  int descriptor(const std::string& file);
  /// Returns when the file is closed everywhere, so that the real kernel will run it.
  void prepare_to_run(const std::string& name);

  std::uint64_t used = 0;  ///< bytes that programs have written, in files that still exist

 private:
  void close_descriptor(const std::string& file);
  void create_folder(const std::string& parent);

  std::shared_ptr<Janitor> janitor_;
  std::vector<std::string> snapshots_;         ///< the paths of their stores, from the root down
  std::map<std::string, std::size_t> depths_;  ///< by name: an index of `snapshots_`, or their count for path()
  std::string path_;
  int folder_ = -1;
  pid_t owner_;
  std::uint64_t count_ = 0;
  std::vector<std::pair<std::string, int>> open_;  ///< the one that was used last is at the end
};

/// Differs once a file of the host is written, replaced or removed.
struct HostFileVersion {
  std::uint64_t number = 0, size = 0;
  std::int64_t modified_seconds = 0, modified_nanoseconds = 0;
  bool operator==(const HostFileVersion&) const = default;
};
HostFileVersion version_of_host_file(const std::string& path);

/// The bytes of one regular file. They are a text, or a file of the host, until they are first changed.
class FileBytes {
 public:
  static constexpr std::uint64_t block = 4096, largest = std::uint64_t{1} << 40;

  explicit FileBytes(Store&, std::string text = {});
  FileBytes(Store&, std::string host_path, std::uint64_t size);
  ~FileBytes();
  FileBytes(const FileBytes&) = delete;
  FileBytes& operator=(const FileBytes&) = delete;

  std::uint64_t size() const { return size_; }
  const std::string& host_path() const { return host_path_; }  ///< empty once the bytes are in the store
  const std::string& stored_name() const { return name_; }     ///< empty until then
  void move_to_store();
  using Patches = std::map<std::uint64_t, std::string>;  ///< bytes by offset
  /// A name in the store of a copy that nobody writes to, for execve. The patches must depend only on the content.
  const std::string& runnable_copy(const Patches&);

  std::string read(std::uint64_t offset, std::uint64_t most) const;
  /// The parts of the file that may have other bytes than zeros. They depend on the file system of the host.
  std::vector<ByteRange> real_extents() const;
  void copy_to(int real_descriptor) const;  ///< that file must be empty, or contain only zeros

  void write(std::uint64_t offset, std::string_view bytes);
  void clear(ByteRange);  ///< it becomes a hole
  void resize(std::uint64_t size);
  /// For bytes that have changed through a mapping.
  void note_written(ByteRange);

  const ByteRanges& written() const { return written_; }  ///< by programs
  ByteRanges filled;                                      ///< all but the holes
  ByteRanges allocated;                                   ///< whole blocks

 private:
  int descriptor_for_reading() const { return store_.descriptor(name_.empty() ? host_path_ : store_.locate(name_)); }
  void forget(ByteRange);
  void drop_runnable_copy();

  Store& store_;
  std::string text_, host_path_, name_, runnable_;
  std::uint64_t size_;
  ByteRanges written_;
};

}  // namespace faultline::kernel
