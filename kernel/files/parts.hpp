// parts.hpp: the inside of a FileSystem, for the handlers of calls.
#pragma once
#include <set>

#include "kernel/files/disk.hpp"
#include "kernel/files/file_system.hpp"

namespace faultline::kernel {

struct LockWait {
  InodePtr file;
  FileLock lock;
};

struct FileSystem::Parts {
  explicit Parts(Kernel& owner) : kernel(owner), tree(owner, store), disk(owner, store) { tree.root = tree.lay_out(); }

  // files/opening.cpp defines these. They throw Errno.
  static LastLink last_link_of_open(int flags);
  std::shared_ptr<Description> open(Process&, const PathEnd&, int flags, mode_t);
  /// Checks that programs may add, remove or replace a name in this folder.
  static void require_changeable(const Process&, const Inode& folder);
  /// Checks that a new name can be made there.
  void require_free(const Process&, const PathEnd&, bool is_for_folder);
  /// Gives the name to a new inode. `mode` has its type.
  InodePtr create(const Process&, const PathEnd&, mode_t mode);
  /// Call it before a program can change the bytes of a regular file.
  void prepare_for_writing(Inode&);
  /// Call it before a program can read a regular file. A host file becomes an input of the run.
  void prepare_for_reading(const Inode&);

  Kernel& kernel;
  Store store;
  FileTree tree;
  SimulatedDisk disk;
  std::set<std::string> host_files;
  std::map<std::string, HostFileVersion> host_file_versions;  ///< when each of them was first read
  std::set<std::pair<std::string, std::string>> programs;
  std::map<std::string, std::string> mapped_paths;    ///< on the machine, by names in the store and paths of the host
  std::map<int, std::weak_ptr<LockWait>> lock_waits;  ///< by process, for finding deadlocks
  std::uint32_t last_rename_cookie = 0;               ///< for inotify
};

}  // namespace faultline::kernel
