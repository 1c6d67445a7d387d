// Calls that read and change the facts about a file: its rights, its owner and its times.
#include <linux/magic.h>
#include <sys/statfs.h>
#include <sys/sysmacros.h>
#include <unistd.h>
#include <utime.h>

#include "kernel/calls/paths.hpp"
#include "kernel/files/fsnotify.hpp"
#include "kernel/files/mounts.hpp"

namespace faultline::kernel {
namespace {

constexpr int flags_of_search = AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH;
constexpr long number_of_fchmodat2 = 452;

/// A pipe, a socket or the like belongs to whoever asks.
Owner owner_of_end(const Call& call, const PathEnd& end) {
  if (!end.inode) return call.process.credentials.owner();
  return end.inode->owner.value_or(call.kernel.init.credentials.owner());
}

struct stat status_of_end(const Call& call, const PathEnd& end) {
  struct stat status{};
  const Owner owner = owner_of_end(call, end);
  status.st_uid = owner.uid;
  status.st_gid = owner.gid;
  status.st_blksize = FileBytes::block;
  if (end.inode) describe_inode(*end.inode, status);
  else end.description->describe(status);
  return status;
}

long put_file_status(Call& call, const PathEnd& end, Address buffer) {
  call.tracee.put(buffer, status_of_end(call, end));
  return 0;
}

long put_status_at(Call& call) {
  allow_only_flags(call.args[3], flags_of_search | AT_NO_AUTOMOUNT | AT_STATX_SYNC_TYPE);
  return put_file_status(call, existing_at(call, call.integer(0), call.args[1], call.integer(3)), call.args[2]);
}

long put_extended_status(Call& call) {
  allow_only_flags(call.args[2], flags_of_search | AT_NO_AUTOMOUNT | AT_STATX_SYNC_TYPE);
  allow_only_flags(call.args[3], ~STATX__RESERVED);
  const struct stat status = status_of_end(call, existing_at(call, call.integer(0), call.args[1], call.integer(2)));
  const auto set_time = [](statx_timestamp& stamp, const timespec& time) {
    stamp.tv_sec = time.tv_sec;
    stamp.tv_nsec = time.tv_nsec;
  };
  struct statx extended{};
  extended.stx_mask = STATX_BASIC_STATS;
  extended.stx_blksize = status.st_blksize;
  extended.stx_nlink = status.st_nlink;
  extended.stx_uid = status.st_uid;
  extended.stx_gid = status.st_gid;
  extended.stx_mode = status.st_mode;
  extended.stx_ino = status.st_ino;
  extended.stx_size = status.st_size;
  extended.stx_blocks = status.st_blocks;
  set_time(extended.stx_atime, status.st_atim);
  set_time(extended.stx_mtime, status.st_mtim);
  set_time(extended.stx_ctime, status.st_ctim);
  extended.stx_rdev_major = major(status.st_rdev);
  extended.stx_rdev_minor = minor(status.st_rdev);
  extended.stx_dev_major = major(status.st_dev);
  extended.stx_dev_minor = minor(status.st_dev);
  call.tracee.put(call.args[4], extended);
  return 0;
}

long magic_without_mount(mode_t mode) {
  if (S_ISFIFO(mode)) return PIPEFS_MAGIC;
  return S_ISSOCK(mode) ? SOCKFS_MAGIC : ANON_INODE_FS_MAGIC;
}

long put_volume_status(Call& call, const PathEnd& end) {
  const FileSystem::Parts& files = files_of(call);
  const Volume volume = end.inode ? end.inode->volume : Volume::MadeUp;
  struct statfs status{};
  status.f_type = end.inode ? mount_of(*end.inode).magic : magic_without_mount(mode_of(*end.description));
  status.f_bsize = status.f_frsize = FileBytes::block;
  status.f_namelen = NAME_MAX;
  status.f_flags = 0x20;  // the flags are valid
  if (volume != Volume::MadeUp) {
    const bool is_full = volume == Volume::Disk && files.disk.condition.is_full;
    const std::uint64_t used = is_full ? SimulatedDisk::capacity : std::min(files.store.used, SimulatedDisk::capacity);
    status.f_blocks = SimulatedDisk::capacity / FileBytes::block;
    status.f_bfree = status.f_bavail = (SimulatedDisk::capacity - used) / FileBytes::block;
    status.f_files = status.f_ffree = status.f_blocks;
  }
  call.tracee.put(call.args[1], status);
  return 0;
}

long check_access_at(Call& call, int folder, Address path, int rights, int flags) {
  allow_only_flags(rights, R_OK | W_OK | X_OK);
  allow_only_flags(flags, flags_of_search | AT_EACCESS);
  const PathEnd end = existing_at(call, folder, path, flags);
  if (end.inode && end.inode->is_folder() && end.inode->volume == Volume::MadeUp && (rights & W_OK) != 0)
    return -EACCES;
  if (!end.inode) return (static_cast<int>(mode_of(*end.description) >> 6) & rights) == rights ? 0 : -EACCES;
  end.inode->require(rights, &call.process);
  return 0;
}

/// Null for a pipe, a socket or the like, which keeps no such facts.
Inode* inode_to_change(Call& call, const PathEnd& end, std::uint32_t event = IN_ATTRIB) {
  if (!end.inode) return nullptr;
  const bool is_users_device = end.inode->device == Device::Pts || end.inode->device == Device::Sdk;
  if (end.inode->volume == Volume::MadeUp && !is_users_device) throw Errno{EPERM};
  notify_file(end, event);
  end.inode->changed = files_of(call).tree.now();
  return end.inode.get();
}

long change_rights(Call& call, const PathEnd& end, mode_t mode) {
  if (end.inode && end.inode->is_link()) return -EOPNOTSUPP;
  if (Inode* const inode = inode_to_change(call, end)) inode->mode = (inode->mode & S_IFMT) | (mode & 07777);
  return 0;
}

long change_rights_with_flags(Call& call) {
  allow_only_flags(call.args[3], flags_of_search);
  return change_rights(call, existing_at(call, call.integer(0), call.args[1], call.integer(3)), call.args[2]);
}

/// Only root may give a file away.
long change_owner(Call& call, const PathEnd& end, int uid, int gid) {
  const Credentials& own = call.process.credentials;
  const Owner old = owner_of_end(call, end);
  const Owner next{uid == -1 ? old.uid : static_cast<uid_t>(uid), gid == -1 ? old.gid : static_cast<gid_t>(gid)};
  const bool is_own_user = next.uid == old.uid || next.uid == own.user.effective;
  const bool is_own_group =
      next.gid == old.gid || next.gid == own.group.effective || std::ranges::contains(own.groups, next.gid);
  if (!(is_own_user && is_own_group) && !own.has(CAP_CHOWN)) return -EPERM;
  if (Inode* const inode = inode_to_change(call, end)) inode->owner = next;
  return 0;
}

long change_owner_at(Call& call) {
  allow_only_flags(call.args[4], flags_of_search);
  const PathEnd end = existing_at(call, call.integer(0), call.args[1], call.integer(4));
  return change_owner(call, end, call.integer(2), call.integer(3));
}

using TwoFileTimes = std::array<timespec, 2>;
constexpr TwoFileTimes both_times_now{{{0, UTIME_NOW}, {0, UTIME_NOW}}};

long change_times_at(Call& call, int folder, Address path, const TwoFileTimes& times, int flags) {
  allow_only_flags(flags, flags_of_search);
  const bool is_of_descriptor = path == 0 && folder != AT_FDCWD;
  const PathEnd end = is_of_descriptor ? end_at(usable_description(call)) : existing_at(call, folder, path, flags);
  for (const timespec& time : times) {
    const bool is_special = time.tv_nsec == UTIME_NOW || time.tv_nsec == UTIME_OMIT;
    if (!is_special && (time.tv_nsec < 0 || time.tv_nsec >= 1'000'000'000)) return -EINVAL;
  }
  if (end.inode && end.inode->device != Device::None) return 0;
  const bool sets_atime = times[0].tv_nsec != UTIME_OMIT, sets_mtime = times[1].tv_nsec != UTIME_OMIT;
  if (!sets_atime && !sets_mtime) return 0;
  Inode* const inode = inode_to_change(call, end, !sets_mtime ? IN_ACCESS : !sets_atime ? IN_MODIFY : IN_ATTRIB);
  if (!inode) return 0;
  const auto set = [&](timespec& field, const timespec& time) {
    if (time.tv_nsec != UTIME_OMIT) field = time.tv_nsec == UTIME_NOW ? inode->changed : time;
  };
  set(inode->accessed, times[0]);
  set(inode->modified, times[1]);
  return 0;
}

long change_times_in_nanoseconds(Call& call) {
  const TwoFileTimes times = call.args[2] == 0 ? both_times_now : call.tracee.get<TwoFileTimes>(call.args[2]);
  return change_times_at(call, call.integer(0), call.args[1], times, call.integer(3));
}

long change_times_in_microseconds(Call& call, int folder, Address path, Address address) {
  if (address == 0) return change_times_at(call, folder, path, both_times_now, 0);
  auto times = call.tracee.get<TwoFileTimes>(address);  // timeval has the same layout
  for (timespec& time : times) {
    if (time.tv_nsec < 0 || time.tv_nsec >= 1'000'000) return -EINVAL;
    time.tv_nsec *= 1000;
  }
  return change_times_at(call, folder, path, times, 0);
}

long change_times_in_seconds(Call& call) {
  if (call.args[1] == 0) return change_times_at(call, AT_FDCWD, call.args[0], both_times_now, 0);
  const auto times = call.tracee.get<utimbuf>(call.args[1]);
  return change_times_at(call, AT_FDCWD, call.args[0], {{{times.actime, 0}, {times.modtime, 0}}}, 0);
}

}  // namespace

Handlers status_calls() {
  return {
      {SYS_stat, [](Call& c) { return put_file_status(c, first_path(c), c.args[1]); }},
      {SYS_lstat, [](Call& c) { return put_file_status(c, first_path_or_link(c), c.args[1]); }},
      {SYS_fstat, [](Call& c) { return put_file_status(c, end_at(c.description(c.integer(0))), c.args[1]); }},
      {SYS_newfstatat, put_status_at},
      {SYS_statx, put_extended_status},
      {SYS_statfs, [](Call& c) { return put_volume_status(c, first_path(c)); }},
      {SYS_fstatfs, [](Call& c) { return put_volume_status(c, end_at(c.description(c.integer(0)))); }},
      {SYS_access, [](Call& c) { return check_access_at(c, AT_FDCWD, c.args[0], c.integer(1), 0); }},
      {SYS_faccessat, [](Call& c) { return check_access_at(c, c.integer(0), c.args[1], c.integer(2), 0); }},
      {SYS_faccessat2, [](Call& c) { return check_access_at(c, c.integer(0), c.args[1], c.integer(2), c.integer(3)); }},
      {SYS_chmod, [](Call& c) { return change_rights(c, first_path(c), c.args[1]); }},
      {SYS_fchmod, [](Call& c) { return change_rights(c, first_descriptor(c), c.args[1]); }},
      {SYS_fchmodat, [](Call& c) { return change_rights(c, existing_at(c, c.integer(0), c.args[1]), c.args[2]); }},
      {number_of_fchmodat2, change_rights_with_flags},
      {SYS_chown, [](Call& c) { return change_owner(c, first_path(c), c.integer(1), c.integer(2)); }},
      {SYS_lchown, [](Call& c) { return change_owner(c, first_path_or_link(c), c.integer(1), c.integer(2)); }},
      {SYS_fchown, [](Call& c) { return change_owner(c, first_descriptor(c), c.integer(1), c.integer(2)); }},
      {SYS_fchownat, change_owner_at},
      {SYS_utime, change_times_in_seconds},
      {SYS_utimes, [](Call& c) { return change_times_in_microseconds(c, AT_FDCWD, c.args[0], c.args[1]); }},
      {SYS_futimesat, [](Call& c) { return change_times_in_microseconds(c, c.integer(0), c.args[1], c.args[2]); }},
      {SYS_utimensat, change_times_in_nanoseconds},
  };
}

}  // namespace faultline::kernel
