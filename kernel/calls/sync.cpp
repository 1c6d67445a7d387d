// Calls that wait for the disk.
#include "kernel/calls/paths.hpp"
#include "kernel/files/sdk_output.hpp"

namespace faultline::kernel {
namespace {

long sync_one_file(Call& call) {
  if (dynamic_cast<const SdkOutput*>(usable_description(call).get())) return 0;  // programs expect a regular file
  const InodePtr inode = usable_file(call, EINVAL)->inode;
  if (inode->volume == Volume::MadeUp) return -EINVAL;
  return files_of(call).disk.sync(call, {.inode = inode, .is_for_data = call.number == SYS_fdatasync});
}

long sync_volume_of_file(Call& call) {
  const InodePtr inode = end_at(usable_description(call)).inode;
  return inode && inode->volume == Volume::Disk ? files_of(call).disk.sync(call, {}) : 0;
}

/// It makes nothing durable, because it writes neither the journal nor the cache of the device.
long write_out_file_range(Call& call) {
  const InodePtr inode = end_at(usable_description(call)).inode;
  allow_only_flags(call.args[3], SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER);
  if (static_cast<long>(call.args[1] | call.args[2] | (call.args[1] + call.args[2])) < 0) return -EINVAL;
  if (!inode || (!inode->is_regular() && !inode->is_folder())) return -ESPIPE;
  const bool waits = inode->volume == Volume::Disk && (call.args[3] & SYNC_FILE_RANGE_WAIT_AFTER) != 0;
  return waits ? files_of(call).disk.wait_as_for_sync(call) : 0;
}

}  // namespace

Handlers sync_calls() {
  return {
      {SYS_fsync, sync_one_file},
      {SYS_fdatasync, sync_one_file},
      {SYS_sync, [](Call& c) { return files_of(c).disk.sync(c, {}); }},
      {SYS_syncfs, sync_volume_of_file},
      {SYS_sync_file_range, write_out_file_range},
  };
}

}  // namespace faultline::kernel
