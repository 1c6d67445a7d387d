// inotify.cpp: the syscalls of inotify(7).
#include "kernel/files/inotify.hpp"

#include <unistd.h>

#include "kernel/calls/paths.hpp"

namespace faultline::kernel {
namespace {

long sys_inotify_init(Call& call, int flags) {
  allow_only_flags(flags, IN_CLOEXEC | IN_NONBLOCK);
  return call.add_descriptor(std::make_shared<Inotify>(), flags);
}

long sys_inotify_add_watch(Call& call) {
  const auto mask = static_cast<std::uint32_t>(call.args[2]);
  allow_only_flags(mask, IN_ALL_EVENTS | IN_UNMOUNT | IN_Q_OVERFLOW | IN_IGNORED | IN_ONLYDIR | IN_DONT_FOLLOW |
                             IN_EXCL_UNLINK | IN_MASK_CREATE | IN_MASK_ADD | IN_ISDIR | IN_ONESHOT);
  if (mask == 0 || ((mask & IN_MASK_ADD) != 0 && (mask & IN_MASK_CREATE) != 0)) return -EINVAL;
  const auto inotify = call.description_as<Inotify>(call.integer(0), EINVAL);
  const InodePtr inode =
      existing_at(call, AT_FDCWD, call.args[1], (mask & IN_DONT_FOLLOW) != 0 ? AT_SYMLINK_NOFOLLOW : 0).inode;
  if ((mask & IN_ONLYDIR) != 0 && !(inode && inode->is_folder())) return -ENOTDIR;
  if (!inode || S_ISFIFO(inode->mode) || inode->device == Device::Pts)
    return call.lacks("for a pipe, socket or terminal", EINVAL);
  inode->require(R_OK, &call.process);
  return inotify->add_watch(inode, mask);
}

long sys_inotify_rm_watch(Call& call) {
  return call.description_as<Inotify>(call.integer(0), EINVAL)->remove_watch(call.integer(1));
}

}  // namespace

Handlers inotify_calls() {
  return {{SYS_inotify_init, [](Call& call) { return sys_inotify_init(call, 0); }},
          {SYS_inotify_init1, [](Call& call) { return sys_inotify_init(call, call.integer(0)); }},
          {SYS_inotify_add_watch, sys_inotify_add_watch},
          {SYS_inotify_rm_watch, sys_inotify_rm_watch}};
}

}  // namespace faultline::kernel
