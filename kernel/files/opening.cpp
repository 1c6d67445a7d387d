// Opens and creates files.
#include <unistd.h>

#include <climits>

#include "kernel/files/channel_device.hpp"
#include "kernel/files/fifo.hpp"
#include "kernel/files/fsnotify.hpp"
#include "kernel/files/parts.hpp"
#include "kernel/files/sdk_output.hpp"
#include "kernel/terminal/terminal.hpp"

namespace faultline::kernel {
namespace {

constexpr int flag_of_large_files = 0100000;  // glibc defines O_LARGEFILE as 0
constexpr int flags_that_stay =
    O_ACCMODE | O_APPEND | O_NONBLOCK | O_SYNC | O_ASYNC | O_DIRECT | O_NOATIME | O_NOFOLLOW | O_TMPFILE;

/// Opens a pipe or the like through /proc/PID/fd.
std::shared_ptr<Description> open_again(Kernel& kernel, const std::shared_ptr<Description>& description, int flags) {
  struct stat status{};
  description->describe(status);
  if ((flags & O_DIRECTORY) != 0) throw Errno{ENOTDIR};
  if (!S_ISFIFO(status.st_mode) && !S_ISCHR(status.st_mode)) throw Errno{ENXIO};
  if ((flags & O_ACCMODE) == O_RDONLY && !description->is_readable()) throw Errno{EACCES};
  if ((flags & O_ACCMODE) == O_WRONLY && !description->is_writable()) throw Errno{EACCES};
  // A write to the log of a machine never waits.
  const bool may_wait = description->is_readable() || description->most_to_write() != SIZE_MAX;
  if (may_wait && ((flags ^ description->flags) & O_NONBLOCK) != 0)
    kernel.note_gap("a program opened a pipe again through /proc, but cannot change O_NONBLOCK in that way");
  return description;
}

std::shared_ptr<OpenFile> open_named_file(Kernel& kernel, const PathEnd& end, const InodePtr& inode, int flags) {
  auto file = std::make_shared<OpenFile>(kernel, inode, flags);
  file->folder = end.folder;
  file->entry = end.name;
  notify_file(file->location(), IN_OPEN);
  return file;
}

/// Linux has no such limit. Here, functions that walk the tree recurse for each level.
constexpr std::size_t deepest_directory = 5000;

std::size_t depth_of(InodePtr folder) {
  std::size_t depth = 0;
  for (; folder && !folder->name.empty(); folder = folder->parent.lock()) ++depth;
  return depth;
}

}  // namespace

LastLink FileSystem::Parts::last_link_of_open(int flags) {
  if ((flags & (O_CREAT | O_EXCL | O_PATH)) == (O_CREAT | O_EXCL)) return LastLink::Name;
  return (flags & O_NOFOLLOW) != 0 ? LastLink::Keep : LastLink::Follow;
}

void FileSystem::Parts::require_changeable(const Process& process, const Inode& folder) {
  if (folder.volume == Volume::MadeUp) throw Errno{EACCES};
  if (folder.links == 0) throw Errno{ENOENT};
  folder.require(W_OK, &process);
}

void FileSystem::Parts::require_free(const Process& process, const PathEnd& end, bool is_for_folder) {
  if (end.exists()) throw Errno{EEXIST};
  if (end.has_slash && !is_for_folder) throw Errno{ENOENT};
  require_changeable(process, *end.folder);
  if (is_for_folder && depth_of(end.folder) >= deepest_directory) {
    kernel.note_gap("a program nested more than " + std::to_string(deepest_directory) + " directories");
    throw Errno{ENAMETOOLONG};
  }
  disk.require_space(end.folder->volume);
}

InodePtr FileSystem::Parts::create(const Process& process, const PathEnd& end, mode_t mode) {
  require_free(process, end, S_ISDIR(mode));
  InodePtr inode = tree.make(mode, end.folder->volume);
  inode->owner = process.credentials.owner();
  disk.change_names({{end.folder, end.name, nullptr, inode}});
  notify_created(end, *inode);
  return inode;
}

void FileSystem::Parts::prepare_for_writing(Inode& file) {
  if (file.volume == Volume::MadeUp) throw Errno{EACCES};
  if (!file.host_mapping.expired())
    kernel.note_gap("a program opened " + FileTree::path_of(file) +
                    " for writing, but its mappings keep the old bytes");
}

void FileSystem::Parts::prepare_for_reading(const Inode& file) {
  const std::string& host_path = file.bytes->host_path();
  if (host_path.empty()) return;
  if (tree.omitted_files.contains(host_path)) {
    kernel.note_gap("a program opened " + FileTree::path_of(file) +
                    ", which the archive omits because the packed run did not read it");
    throw Errno{EACCES};
  }
  store.descriptor(host_path);
  if (!host_files.insert(host_path).second) return;
  HostFileVersion version = version_of_host_file(host_path);
  version.size = file.bytes->size();  // from the lookup, which may be much earlier
  host_file_versions.emplace(host_path, version);
}

std::shared_ptr<Description> FileSystem::Parts::open(Process& process, const PathEnd& end, int flags, mode_t mode) {
  if ((flags & O_PATH) != 0) flags &= O_PATH | O_DIRECTORY | O_NOFOLLOW;
  const bool writes = (flags & O_ACCMODE) != O_RDONLY, creates = (flags & O_CREAT) != 0;
  const bool is_nameless = (flags & O_TMPFILE) == O_TMPFILE;
  const int kept_flags = (flags & O_PATH) != 0 ? flags : (flags & flags_that_stay) | flag_of_large_files;
  if ((creates && (flags & O_DIRECTORY) != 0) || (is_nameless && !writes)) throw Errno{EINVAL};
  mode = S_IFREG | (mode & 07777 & ~process.umask);
  if (creates && end.has_slash) throw Errno{EISDIR};
  if (creates && (!end.exists() || (flags & O_EXCL) != 0))
    return open_named_file(kernel, end, create(process, end, mode), kept_flags);
  if (end.description) return open_again(kernel, end.description, flags);
  if (!end.inode) throw Errno{ENOENT};

  const InodePtr inode = end.inode;
  if ((flags & O_DIRECTORY) != 0 && !inode->is_folder()) throw Errno{ENOTDIR};
  if ((flags & O_PATH) != 0) return std::make_shared<OpenFile>(kernel, inode, kept_flags);
  if (is_nameless) {
    require_changeable(process, *inode);
    disk.require_space(inode->volume);
    const InodePtr file = tree.make(mode, inode->volume);
    file->owner = process.credentials.owner();
    file->parent = inode;
    file->name = "#" + std::to_string(file->number);
    file->is_linkable = (flags & O_EXCL) == 0;
    return std::make_shared<OpenFile>(kernel, file, kept_flags);
  }
  const bool truncates = (flags & O_TRUNC) != 0;
  if (inode->is_link()) throw Errno{ELOOP};
  if (inode->is_folder() && (writes || creates || truncates)) throw Errno{EISDIR};
  inode->require(((flags & O_ACCMODE) != O_WRONLY ? R_OK : 0) | (writes || truncates ? W_OK : 0), &process);
  if (S_ISSOCK(inode->mode)) throw Errno{ENXIO};
  if (inode->device == Device::Sdk) return std::make_shared<SdkOutput>(kernel, inode, process.command, kept_flags);
  if (inode->device == Device::Channel) return open_channel(inode);
  if (inode->device == Device::Ptmx || inode->device == Device::Pts || inode->device == Device::Tty)
    return open_terminal(kernel, process, inode, kept_flags | (flags & O_NOCTTY));
  if (S_ISFIFO(inode->mode)) return std::make_shared<OpenFifo>(inode, kept_flags);
  if (inode->bytes) {
    prepare_for_reading(*inode);
    tree.restamp_bytecode(inode);
  }
  if (inode->bytes && (writes || truncates)) prepare_for_writing(*inode);
  auto file = open_named_file(kernel, end, inode, kept_flags);
  if (inode->bytes && truncates) {
    if ((inode->seals & F_SEAL_SHRINK) != 0 && inode->bytes->size() > 0) throw Errno{EPERM};
    disk.resize(inode, 0);
    notify_file(end, IN_MODIFY);
  }
  return file;
}

}  // namespace faultline::kernel
