#include "kernel/files/fsnotify.hpp"

namespace faultline::kernel {
namespace {

void notify_watchers(Inode& inode, const FileEvent& event) {
  // The loop needs a copy, because a one-shot watcher removes itself.
  for (FileWatcher* const watcher : std::vector(inode.watchers)) watcher->handle(inode, event);
}

std::uint32_t isdir_flag(const Inode& inode) { return inode.is_folder() ? IN_ISDIR : 0; }

}  // namespace

void notify_file(const PathEnd& file, std::uint32_t mask) {
  if (!file.inode) return;
  Inode& inode = *file.inode;
  const bool is_named = file.has_plain_name();
  FileEvent event{mask | isdir_flag(inode), is_named ? file.name : inode.name, 0, inode.links == 0};
  const InodePtr directory = is_named ? file.folder : inode.parent.lock();
  if (directory && directory->volume == inode.volume) notify_watchers(*directory, event);
  event.name = {};
  notify_watchers(inode, event);
}

void notify_if_deleted(Inode& inode) {
  if (inode.links == 0 && inode.openings == 0) notify_watchers(inode, {IN_DELETE_SELF});
}

void notify_created(const PathEnd& name, const Inode& inode) {
  notify_watchers(*name.folder, {IN_CREATE | isdir_flag(inode), name.name});
}

void notify_linked(const PathEnd& name, Inode& inode) {
  notify_watchers(inode, {IN_ATTRIB});
  notify_created(name, inode);
}

void notify_unlinked(const PathEnd& name) {
  if (!name.inode->is_folder()) notify_watchers(*name.inode, {IN_ATTRIB});
  notify_if_deleted(*name.inode);
  notify_watchers(*name.folder, {IN_DELETE | isdir_flag(*name.inode), name.name});
}

void notify_moved(const PathEnd& from, const PathEnd& to, Inode* replaced, std::uint32_t cookie) {
  const std::uint32_t isdir = isdir_flag(*from.inode);
  notify_watchers(*from.folder, {IN_MOVED_FROM | isdir, from.name, cookie});
  notify_watchers(*to.folder, {IN_MOVED_TO | isdir, to.name, cookie});
  if (replaced) notify_watchers(*replaced, {IN_ATTRIB | isdir});
  notify_watchers(*from.inode, {IN_MOVE_SELF});
  if (replaced) notify_if_deleted(*replaced);
}

}  // namespace faultline::kernel
