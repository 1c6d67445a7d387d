// mounts.hpp: the mount table, from which stat, statfs and /proc/mounts all take their values.
#pragma once
#include <linux/magic.h>

#include "kernel/files/inode.hpp"

namespace faultline::kernel {

struct Mount {
  int id, parent;
  unsigned device_major, device_minor;
  const char *source, *path, *type;
  long magic;
  Volume volume;
};

/// A mount follows its parent. /run and /dev/shm are one volume, so they share a device number.
inline constexpr Mount mount_table[] = {
    {1, 1, 254, 0, "/dev/vda", "/", "ext4", EXT4_SUPER_MAGIC, Volume::Disk},
    {2, 1, 0, 3, "proc", "/proc", "proc", PROC_SUPER_MAGIC, Volume::MadeUp},
    {3, 1, 0, 4, "sysfs", "/sys", "sysfs", SYSFS_MAGIC, Volume::MadeUp},
    {4, 3, 0, 5, "cgroup2", "/sys/fs/cgroup", "cgroup2", CGROUP2_SUPER_MAGIC, Volume::MadeUp},
    {5, 1, 0, 6, "devtmpfs", "/dev", "devtmpfs", TMPFS_MAGIC, Volume::MadeUp},
    {6, 5, 0, 7, "devpts", "/dev/pts", "devpts", DEVPTS_SUPER_MAGIC, Volume::MadeUp},
    {7, 5, 0, 2, "tmpfs", "/dev/shm", "tmpfs", TMPFS_MAGIC, Volume::Memory},
    {8, 1, 0, 2, "tmpfs", "/run", "tmpfs", TMPFS_MAGIC, Volume::Memory}};
inline constexpr const Mount& root_mount = mount_table[0];

/// An inode without a path, such as a memfd, belongs to the first mount of its volume.
const Mount& mount_of(const Inode&);

}  // namespace faultline::kernel
