// Calls that open files, and that make, move and remove names.
#include <fnmatch.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdio>

#include "kernel/calls/paths.hpp"
#include "kernel/core/scheduler.hpp"
#include "kernel/files/fifo.hpp"
#include "kernel/files/fsnotify.hpp"
#include "sim/scenario/machines/project_paths.hpp"

namespace faultline::kernel {
namespace {

/// Applies MachineSetup::substitutes to a file that is opened for reading. A file that is passed over stays an input.
PathEnd substitute_for(const Call& call, const std::string& path, PathEnd end) {
  const std::string name = path.substr(path.rfind('/') + 1);
  for (const auto& [pattern, substitute] : call.kernel.setup.substitutes) {
    if (fnmatch(pattern.c_str(), name.c_str(), 0) != 0) continue;
    if (end.inode && end.inode->bytes) files_of(call).prepare_for_reading(*end.inode);
    return search_at(call, AT_FDCWD, substitute, LastLink::Follow);
  }
  return end;
}

long open_path(Call& call, int folder, Address path, int flags, mode_t mode) {
  const Descriptors& descriptors = call.process.descriptors;
  if (std::ssize(descriptors.entries) >= descriptors.limit &&
      std::distance(descriptors.entries.begin(), descriptors.entries.lower_bound(descriptors.limit)) ==
          descriptors.limit)
    return -EMFILE;
  const std::string written = call.tracee.read_text(path);
  PathEnd end = search_at(call, folder, written, FileSystem::Parts::last_link_of_open(flags));
  if ((flags & (O_ACCMODE | O_CREAT | O_TRUNC)) == O_RDONLY) end = substitute_for(call, written, std::move(end));
  const auto opened = files_of(call).open(call.process, end, flags, mode);
  // The wait holds this description, so that the other end finds it. The next try opens one for the program.
  const auto fifo = std::dynamic_pointer_cast<OpenFifo>(opened);
  if (fifo && !fifo->is_nonblocking() && !fifo->has_met_other_end()) {
    const bool has_met = call.has_waited() && call.thread.wait->is_over();
    if (!has_met) return call.wait_or_repeat([fifo] { return fifo->has_met_other_end(); });
  }
  return call.add_descriptor(opened, flags & O_CLOEXEC);
}

long make_memory_file(Call& call) {
  constexpr unsigned never_runs = 8, may_run = 16;  // MFD_NOEXEC_SEAL and MFD_EXEC
  const auto flags = static_cast<unsigned>(call.args[1]);
  if ((flags & MFD_HUGETLB) != 0) return call.lacks("with MFD_HUGETLB", EINVAL);
  allow_only_flags(flags, MFD_CLOEXEC | MFD_ALLOW_SEALING | never_runs | may_run);
  const std::string name = call.tracee.read_text(call.args[0]);
  if (name.size() > 249) return -EINVAL;
  const InodePtr file = files_of(call).tree.make(S_IFREG | ((flags & never_runs) != 0 ? 0666 : 0777), Volume::Memory);
  file->name = "memfd:" + name;
  file->has_seals = true;
  if ((flags & (MFD_ALLOW_SEALING | never_runs)) != 0) file->seals = 0;
  return call.add_descriptor(std::make_shared<OpenFile>(call.kernel, file, O_RDWR),
                             (flags & MFD_CLOEXEC) != 0 ? O_CLOEXEC : 0);
}

long make_folder_at(Call& call, int folder, Address path, mode_t mode) {
  files_of(call).create(call.process, name_at(call, folder, path), S_IFDIR | (mode & 01777 & ~call.process.umask));
  return 0;
}

long make_node_at(Call& call, int folder, Address path, mode_t mode) {
  const mode_t type = (mode & S_IFMT) == 0 ? S_IFREG : mode & S_IFMT;
  if (type == S_IFCHR || type == S_IFBLK || type == S_IFDIR) return -EPERM;
  if (type != S_IFREG && type != S_IFIFO && type != S_IFSOCK) return -EINVAL;
  files_of(call).create(call.process, name_at(call, folder, path), type | (mode & 07777 & ~call.process.umask));
  return 0;
}

long make_symbolic_link_at(Call& call, int folder, Address path) {
  std::string target = call.tracee.read_text(call.args[0]);
  if (target.empty()) return -ENOENT;
  if (target.size() >= PATH_MAX) return -ENAMETOOLONG;
  files_of(call).create(call.process, name_at(call, folder, path), S_IFLNK | 0777)->target = std::move(target);
  return 0;
}

long make_hard_link_at(Call& call, int old_folder, Address old_path, int folder, Address path, int flags) {
  allow_only_flags(flags, AT_SYMLINK_FOLLOW | AT_EMPTY_PATH);
  const int keeps_link = (flags & AT_SYMLINK_FOLLOW) != 0 ? 0 : AT_SYMLINK_NOFOLLOW;
  const InodePtr inode = existing_at(call, old_folder, old_path, flags | keeps_link).inode;
  const PathEnd end = name_at(call, folder, path);
  files_of(call).require_free(call.process, end, false);
  if (!inode || inode->volume != end.folder->volume) return -EXDEV;
  if (inode->is_folder()) return -EPERM;
  if (inode->links == 0 && !inode->is_linkable) return -ENOENT;
  inode->is_linkable = false;
  files_of(call).disk.change_names({{end.folder, end.name, nullptr, inode}});
  notify_linked(end, *inode);
  return 0;
}

/// Checks that a call for a folder, or for something else, can remove or replace this name.
void require_removable(Call& call, const PathEnd& end, bool is_for_folder) {
  FileSystem::Parts::require_changeable(call.process, *end.folder);
  if (is_for_folder != end.inode->is_folder()) throw Errno{is_for_folder ? ENOTDIR : EISDIR};
  if (end.inode->volume != end.folder->volume) throw Errno{EBUSY};
  if (is_for_folder && !files_of(call).tree.list(end.inode, &call.process).empty()) throw Errno{ENOTEMPTY};
}

/// The link sdk.jsonl must stay, because nothing would read the assertions in a file that replaced it.
bool is_sdk_link(const PathEnd& end) {
  return end.inode && end.inode->target == path_of_sdk_output && FileTree::path_of(*end.folder) == sdk_output_directory;
}

bool contains_sdk_link(const PathEnd& end) {
  return end.inode && end.inode->is_folder() && is_at_or_below(sdk_output_directory, FileTree::path_of(end));
}

long remove_name_at(Call& call, int folder, Address path, int flags) {
  allow_only_flags(flags, AT_REMOVEDIR);
  const PathEnd end = name_at(call, folder, path);
  if (!end.has_plain_name() && flags == 0) return -EISDIR;
  if (!end.has_plain_name()) return end.name.empty() ? -EBUSY : end.name == "." ? -EINVAL : -ENOTEMPTY;
  if (!end.inode) return -ENOENT;
  if (end.has_slash && !end.inode->is_folder()) return -ENOTDIR;
  if (flags != 0 && FileTree::path_of(end) == sdk_output_directory) return call.lacks("on sdk.jsonl", EBUSY);
  require_removable(call, end, flags != 0);
  if (is_sdk_link(end)) return 0;
  files_of(call).disk.change_names({{end.folder, end.name, end.inode, nullptr}});
  notify_unlinked(end);
  return 0;
}

bool lies_in_folder(InodePtr inner, const InodePtr& folder) {
  while (inner && inner != folder) inner = inner->parent.lock();
  return inner != nullptr;
}

long rename_at(Call& call, int old_folder, Address old_path, int folder, Address path, int flags) {
  if ((flags & ~RENAME_NOREPLACE) == RENAME_WHITEOUT) return call.lacks("with RENAME_WHITEOUT", EINVAL);
  if (flags != 0 && flags != RENAME_NOREPLACE && flags != RENAME_EXCHANGE) return -EINVAL;
  const bool exchanges = flags == RENAME_EXCHANGE;
  const PathEnd from = name_at(call, old_folder, old_path), to = name_at(call, folder, path);
  if (from.folder->volume != to.folder->volume) return -EXDEV;
  if (!from.has_plain_name() || !to.has_plain_name()) return -EBUSY;
  if (!from.inode || (exchanges && !to.inode)) return -ENOENT;
  if (flags == RENAME_NOREPLACE && to.inode) return -EEXIST;
  if (from.has_slash && !from.inode->is_folder()) return -ENOTDIR;
  if (to.has_slash && !(exchanges ? to : from).inode->is_folder()) return -ENOTDIR;
  if (lies_in_folder(to.folder, from.inode)) return -EINVAL;
  if (lies_in_folder(from.folder, to.inode)) return exchanges ? -EINVAL : -ENOTEMPTY;
  if (from.inode == to.inode) return 0;
  for (const PathEnd* const end : {&from, &to}) {
    FileSystem::Parts::require_changeable(call.process, *end->folder);
    if (end->inode && end->inode->volume != end->folder->volume) return -EBUSY;
    if (is_sdk_link(*end) || contains_sdk_link(*end)) return call.lacks("on sdk.jsonl", EBUSY);
  }
  if (to.inode && !exchanges) require_removable(call, to, from.inode->is_folder());
  const std::string names = FileTree::path_of(from) + " to " + FileTree::path_of(to);
  files_of(call).disk.change_names({{from.folder, from.name, from.inode, exchanges ? to.inode : nullptr},
                                    {to.folder, to.name, to.inode, from.inode}});
  std::uint32_t& cookie = files_of(call).last_rename_cookie;
  notify_moved(from, to, exchanges ? nullptr : to.inode.get(), ++cookie);
  if (exchanges) notify_moved(to, from, nullptr, ++cookie);
  if (to.folder->volume == Volume::Disk) call.kernel.scheduler->stop_at(EventKind::Renames, names);
  return 0;
}

long read_link_at(Call& call, int folder, Address path, Address buffer, int size) {
  if (size <= 0) return -EINVAL;
  const PathEnd end = existing_at(call, folder, path, AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH);
  if (!end.inode || !end.inode->is_link()) return call.tracee.read_text(path).empty() ? -ENOENT : -EINVAL;
  if (end.inode->target.size() >= PATH_MAX) return -ENAMETOOLONG;  // a link in /proc to a deep directory
  const std::string target = end.inode->target.substr(0, size);
  call.tracee.write(buffer, target);
  return std::ssize(target);
}

}  // namespace

Handlers path_calls() {
  constexpr int here = AT_FDCWD;
  return {
      {SYS_open, [](Call& c) { return open_path(c, here, c.args[0], c.integer(1), c.args[2]); }},
      {SYS_openat, [](Call& c) { return open_path(c, c.integer(0), c.args[1], c.integer(2), c.args[3]); }},
      {SYS_creat, [](Call& c) { return open_path(c, here, c.args[0], O_CREAT | O_WRONLY | O_TRUNC, c.args[1]); }},
      {SYS_memfd_create, make_memory_file},
      {SYS_mkdir, [](Call& c) { return make_folder_at(c, here, c.args[0], c.args[1]); }},
      {SYS_mkdirat, [](Call& c) { return make_folder_at(c, c.integer(0), c.args[1], c.args[2]); }},
      {SYS_mknod, [](Call& c) { return make_node_at(c, here, c.args[0], c.args[1]); }},
      {SYS_mknodat, [](Call& c) { return make_node_at(c, c.integer(0), c.args[1], c.args[2]); }},
      {SYS_symlink, [](Call& c) { return make_symbolic_link_at(c, here, c.args[1]); }},
      {SYS_symlinkat, [](Call& c) { return make_symbolic_link_at(c, c.integer(1), c.args[2]); }},
      {SYS_link, [](Call& c) { return make_hard_link_at(c, here, c.args[0], here, c.args[1], 0); }},
      {SYS_linkat,
       [](Call& c) { return make_hard_link_at(c, c.integer(0), c.args[1], c.integer(2), c.args[3], c.integer(4)); }},
      {SYS_unlink, [](Call& c) { return remove_name_at(c, here, c.args[0], 0); }},
      {SYS_rmdir, [](Call& c) { return remove_name_at(c, here, c.args[0], AT_REMOVEDIR); }},
      {SYS_unlinkat, [](Call& c) { return remove_name_at(c, c.integer(0), c.args[1], c.integer(2)); }},
      {SYS_rename, [](Call& c) { return rename_at(c, here, c.args[0], here, c.args[1], 0); }},
      {SYS_renameat, [](Call& c) { return rename_at(c, c.integer(0), c.args[1], c.integer(2), c.args[3], 0); }},
      {SYS_renameat2,
       [](Call& c) { return rename_at(c, c.integer(0), c.args[1], c.integer(2), c.args[3], c.integer(4)); }},
      {SYS_readlink, [](Call& c) { return read_link_at(c, here, c.args[0], c.args[1], c.integer(2)); }},
      {SYS_readlinkat, [](Call& c) { return read_link_at(c, c.integer(0), c.args[1], c.args[2], c.integer(3)); }},
  };
}

}  // namespace faultline::kernel
