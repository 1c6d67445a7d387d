// fsnotify.hpp: reports file events to the watchers of an inode, which are inotify instances and F_NOTIFY requests.
//
// Syscalls report events, in the order of Linux. The disk does not, because stores to a mapping, bit rot and power loss
// cause no event on Linux either. Masks use the IN_* constants.
#pragma once
#include <sys/inotify.h>

#include "kernel/files/tree.hpp"

namespace faultline::kernel {

struct FileEvent {
  std::uint32_t mask;
  std::string_view name{};   ///< in the watched directory; empty if the event concerns the watched inode itself
  std::uint32_t cookie = 0;  ///< pairs the two halves of a rename
  bool is_unlinked = false;
};

/// A watcher adds itself to Inode::watchers, and removes itself before it is destroyed.
class FileWatcher {
 public:
  virtual void handle(Inode& watched, const FileEvent&) = 0;

 protected:
  ~FileWatcher() = default;
};

/// Reports an access or change to the watchers of the file's directory, and then to those of the file.
void notify_file(const PathEnd& file, std::uint32_t mask);
/// Reports IN_DELETE_SELF if the inode has no name left and is not open.
void notify_if_deleted(Inode&);

// Call these after the change, with each PathEnd as it was found before.
void notify_created(const PathEnd& name, const Inode&);
void notify_linked(const PathEnd& name, Inode&);
void notify_unlinked(const PathEnd&);
void notify_moved(const PathEnd& from, const PathEnd& to, Inode* replaced, std::uint32_t cookie);

}  // namespace faultline::kernel
