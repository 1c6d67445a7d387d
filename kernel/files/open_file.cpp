#include "kernel/files/open_file.hpp"

#include <linux/fs.h>
#include <linux/random.h>
#include <sys/sysmacros.h>

#include "kernel/calls/call.hpp"
#include "kernel/core/constant_names.hpp"
#include "kernel/files/fsnotify.hpp"
#include "kernel/files/mounts.hpp"
#include "kernel/files/parts.hpp"

namespace faultline::kernel {
namespace {

/// A longer read returns fewer bytes, because they pass through the memory of the supervisor.
constexpr std::size_t longest_read_of_file = 256 << 20;

}  // namespace

dev_t device_number(const Inode& inode) {
  const auto number = static_cast<dev_t>(inode.device);
  return inode.device == Device::Pts ? makedev(major(number), std::stoi(inode.name)) : number;
}

void describe_inode(const Inode& inode, struct stat& status) {
  const Mount& mount = mount_of(inode);
  status.st_dev = makedev(mount.device_major, mount.device_minor);
  status.st_ino = inode.number;
  status.st_mode = inode.mode;
  status.st_nlink = inode.links;
  status.st_rdev = device_number(inode);
  status.st_blksize = FileBytes::block;
  status.st_size = static_cast<off_t>(inode.is_folder() ? FileBytes::block : inode.target.size());
  if (inode.bytes) {
    status.st_size = static_cast<off_t>(inode.bytes->size());
    status.st_blocks = static_cast<blkcnt_t>(inode.bytes->allocated.size() / 512);
  }
  status.st_atim = inode.accessed;
  status.st_mtim = inode.modified;
  status.st_ctim = inode.changed;
}

PathEnd end_at(const std::shared_ptr<Description>& description) {
  if (const auto* const file = dynamic_cast<const OpenInode*>(description.get())) return {.inode = file->inode};
  return {.description = description};
}

OpenInode::~OpenInode() {
  std::erase_if(inode->locks, [this](const FileLock& lock) { return lock.description == this; });
  --inode->openings;
  notify_if_deleted(*inode);
}

void OpenInode::describe(struct stat& status) const { describe_inode(*inode, status); }

PathEnd OpenInode::location() const {
  if (const InodePtr above = folder.lock()) {
    const auto found = above->entries.find(entry);
    if (found != above->entries.end() && found->second == inode) return {above, entry, inode};
  }
  return {.inode = inode};
}

std::string OpenInode::name() const { return FileTree::path_of(location()) + (inode->links == 0 ? " (deleted)" : ""); }

void OpenInode::closed_by(int process) {
  if ((flags & O_PATH) != 0) return;
  std::erase_if(inode->locks, [&](const FileLock& lock) { return !lock.description && lock.process == process; });
}

OpenFile::OpenFile(Kernel& kernel, InodePtr opened, int open_flags) : OpenInode(std::move(opened)), kernel_(kernel) {
  flags = open_flags;
  if (is_writable()) ++inode->writers;
}

OpenFile::~OpenFile() {
  if (is_writable()) --inode->writers;
  if (inode->flushes_on_close) kernel_.files->parts().disk.note_close(*inode);
  if ((flags & O_PATH) == 0) notify_file(location(), is_writable() ? IN_CLOSE_WRITE : IN_CLOSE_NOWRITE);
}

long OpenFile::control(Call& call, unsigned long request, Address argument) {
  const auto put = [&](int value) {
    call.tracee.put(argument, value);
    return 0;
  };
  constexpr int entropy_pool_bits = 256;
  const bool is_random = inode->device == Device::Random || inode->device == Device::Urandom;
  if (is_random) return request == RNDGETENTCNT ? put(entropy_pool_bits) : -EINVAL;
  if (inode->volume == Volume::MadeUp) return -ENOTTY;
  if (request == FICLONE || request == FICLONERANGE) return -EOPNOTSUPP;  // ext4 has no reflinks
  if (request == FIGETBSZ) return put(FileBytes::block);
  if (request == FS_IOC_GETFLAGS) return put(0);
  if (request == FS_IOC_SETFLAGS && (call.tracee.get<int>(argument) & FS_NOCOW_FL) != 0) return -EOPNOTSUPP;
  const auto unsupported = unsupported_file_request(request);
  return unsupported ? call.lacks("with " + *unsupported, ENOTTY) : -ENOTTY;
}

bool OpenFile::is_misaligned(std::uint64_t offset, std::size_t count) const {
  return (flags & O_DIRECT) != 0 && inode->volume == Volume::Disk && (offset | count) % SimulatedDisk::sector != 0;
}

long OpenFile::read_at(std::uint64_t offset, std::string& out, std::size_t most) {
  if (inode->is_folder()) return -EISDIR;
  most = std::min(most, longest_read_of_file);
  if (inode->bytes) {
    if (offset < size() && most > 0 && is_misaligned(offset, most)) return -EINVAL;
    out = inode->bytes->read(offset, most);
  } else if (inode->make_text) {
    if (offset == 0 || !text_) text_ = inode->make_text();
    out = text_->substr(std::min(offset, text_->size()), most);
  } else if (inode->device == Device::Random || inode->device == Device::Urandom) {
    out = random_bytes(kernel_.random, most);
  } else {
    out.assign(inode->device == Device::Null ? 0 : most, '\0');
  }
  if (!out.empty()) notify_file(location(), IN_ACCESS);
  return static_cast<long>(out.size());
}

long OpenFile::write_at(std::uint64_t offset, std::string_view bytes) {
  if (inode->device == Device::Full) return -ENOSPC;
  if (inode->take_text) inode->take_text(bytes);
  if (!inode->bytes || bytes.empty()) return static_cast<long>(bytes.size());
  if (is_misaligned(offset, bytes.size())) return -EINVAL;
  if (offset >= FileBytes::largest) return -EFBIG;
  bytes = bytes.substr(0, FileBytes::largest - offset);
  if ((inode->seals & (F_SEAL_WRITE | F_SEAL_FUTURE_WRITE)) != 0) return -EPERM;
  if ((inode->seals & F_SEAL_GROW) != 0 && offset + bytes.size() > size()) return -EPERM;
  try {
    end_of_last_write_ = offset + kernel_.files->parts().disk.write(inode, offset, bytes);
  } catch (const Errno& error) {
    return -error.number;
  }
  notify_file(location(), IN_MODIFY);
  return static_cast<long>(end_of_last_write_ - offset);
}

std::uint64_t OpenFile::start_of_write(std::optional<std::uint64_t> given, bool appends) const {
  return appends || (flags & O_APPEND) != 0 ? size() : given.value_or(position);
}

long OpenFile::read(std::string& out, std::size_t most) {
  const long count = read_at(position, out, most);
  if (count > 0 && inode->is_regular()) position += count;
  return count;
}

long OpenFile::write(std::string_view bytes) {
  const std::uint64_t offset = start_of_write();
  const long count = write_at(offset, bytes);
  if (count > 0 && inode->is_regular()) position = offset + count;
  return count;
}

long OpenFile::after_write(Call& call, long written) { return sync_written(call, written, flags); }

long OpenFile::sync_written(Call& call, long written, int sync_flags) {
  if (written <= 0 || (sync_flags & O_DSYNC) == 0) return written;  // O_SYNC has this bit too
  const ByteRange range{end_of_last_write_ - written, end_of_last_write_};
  return kernel_.files->parts().disk.sync(call, {inode, range, (sync_flags & O_SYNC) != O_SYNC}, written);
}

std::size_t OpenFile::unread() const { return size() - std::min(position, size()); }

}  // namespace faultline::kernel
