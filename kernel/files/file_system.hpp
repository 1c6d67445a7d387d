// file_system.hpp: the files that a machine sees.
//
// Names, folders and all facts about files are simulated. They lie over the files of the host, which are only read, and
// are copied before their first change. The content of each file of the machine is a real file in the *store*, a
// temporary folder, so that programs can map it and run it. No path of a program ever reaches the real kernel.
#pragma once
#include <vector>

#include "kernel/core/kernel.hpp"
#include "kernel/files/ranges.hpp"

namespace faultline::kernel {

/// A file as long as a process has mapped it.
class FileMapping {
 public:
  virtual ~FileMapping() = default;
  /// What the real process must open for mmap: an absolute path of the host, which it may open only for reading, or a
  /// name in the store. It is the same in each run. Empty for /dev/zero.
  virtual std::string real_path() const = 0;
  virtual std::string path() const = 0;  ///< on the machine
  /// Finishes msync with MS_SYNC for this part of the file, which takes time.
  virtual long sync(Call&, ByteRange) = 0;
};

/// A program that can be run.
struct FoundProgram {
  std::string path;  ///< on the machine, absolute and without symbolic links
  std::shared_ptr<Inode> file;
  std::string first_bytes;  ///< at most 256
};

class FileSystem {
 public:
  /// Throws std::runtime_error if a file of the setup is missing, or if it cannot make the store.
  explicit FileSystem(Kernel&);
  ~FileSystem();

  const std::string& store() const;
  /// Opens a file as open() does for this process. Throws Errno.
  std::shared_ptr<Description> open(Process&, const std::string& path, int flags, mode_t mode = 0);
  /// Throws Errno, such as ENOENT or EACCES.
  FoundProgram find_program(Process&, const std::string& path);
  /// Returns a path for the real execve that is as long as `path`, valid until the next call. The real kernel then
  /// loads the program with the machine's dynamic loader. Throws Errno if that loader is missing.
  std::string prepare_to_execute(Process&, const FoundProgram&);
  /// A relative path begins at the root. Throws Errno.
  std::shared_ptr<Inode> find_folder(Process&, const std::string& path);
  /// For mmap. If the mapping is shared and the file is open for writing, the disk watches the file for changes as long
  /// as the result exists. Throws Errno, such as ENODEV or EACCES.
  std::shared_ptr<FileMapping> map(Description&, bool is_shared, int protection);
  /// Makes the file of a local socket. Returns a number for it. Throws Errno, such as EADDRINUSE.
  std::uint64_t make_socket_file(Process&, const std::string& path);
  /// Returns the number of such a file. Throws Errno: ENOENT, or ECONNREFUSED for another kind of file.
  std::uint64_t find_socket_file(Process&, const std::string& path);

  // ---- for the functions of Machine with the same names. All processes have ended before lose_power()
  std::string lose_power();
  void set_disk(const DiskCondition&);
  std::uint32_t flip_disk_bits(std::uint32_t count, Draws);
  bool wipe_disk();
  void sync_disk();
  void finish_late_syncs();
  std::uint64_t take_disk_effects();
  bool has_disk_failed() const;
  std::vector<std::string> disk_failures() const;
  void empty_tmpfs();
  void save_files(const std::string& folder) const;
  std::optional<std::string> read_file(const std::string& path) const;
  std::vector<std::string> host_files() const;
  std::vector<std::string> changed_host_files() const;
  std::set<std::pair<std::string, std::string>> programs() const;

  struct Parts;
  Parts& parts() { return *parts_; }

 private:
  std::unique_ptr<Parts> parts_;
};

/// Answers the commands of fcntl that are about locks or seals. calls/locks.cpp defines it.
long control_locks(Call&);

}  // namespace faultline::kernel
