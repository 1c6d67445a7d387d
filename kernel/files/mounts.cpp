#include "kernel/files/mounts.hpp"

#include "kernel/files/tree.hpp"

namespace faultline::kernel {

const Mount& mount_of(const Inode& inode) {
  if (inode.volume == Volume::Disk) return root_mount;
  const std::string path = FileTree::path_of(inode) + "/";
  const Mount* found = std::ranges::find(mount_table, inode.volume, &Mount::volume);
  for (const Mount& mount : mount_table)
    if (path.starts_with(std::string(mount.path) + "/")) found = &mount;
  return *found;
}

}  // namespace faultline::kernel
