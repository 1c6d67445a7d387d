// Calls about positions in a file, and about its size.
#include <sys/uio.h>
#include <unistd.h>

#include "kernel/calls/paths.hpp"
#include "kernel/files/fsnotify.hpp"
#include "kernel/files/sdk_output.hpp"

namespace faultline::kernel {
namespace {

constexpr std::size_t file_bytes_at_once = 1 << 20, most_file_bytes_of_call = 0x7ffff000;

std::uint64_t file_offset(std::uint64_t argument) {
  if (static_cast<std::int64_t>(argument) < 0) throw Errno{EINVAL};
  return argument;
}

long seek_data_or_hole(const FileBytes& bytes, std::uint64_t offset, int whence) {
  if (offset >= bytes.size()) throw Errno{ENXIO};
  std::uint64_t hole = offset;
  for (const ByteRange part : bytes.filled.within({offset / FileBytes::block * FileBytes::block, bytes.size()})) {
    const ByteRange blocks = part.widened(FileBytes::block);
    if (whence == SEEK_DATA) return static_cast<long>(std::max(blocks.begin, offset));
    if (blocks.begin <= hole) hole = blocks.end;
  }
  if (whence == SEEK_DATA) throw Errno{ENXIO};
  return static_cast<long>(std::min(hole, bytes.size()));
}

long seek_in_file(Call& call) {
  const auto description = usable_description(call);
  const int whence = call.integer(2);
  if (whence < SEEK_SET || whence > SEEK_HOLE) return -EINVAL;
  auto* const file = dynamic_cast<OpenFile*>(description.get());
  if (!file) return description->name().starts_with("anon_inode:") ? 0 : -ESPIPE;
  if (file->inode->device != Device::None) return 0;
  std::uint64_t position = call.args[1];
  if (whence == SEEK_CUR) position += file->position;
  if (whence == SEEK_END) position += file->size();
  if (whence > SEEK_END && !file->inode->bytes) return -EINVAL;
  if (whence > SEEK_END) position = seek_data_or_hole(*file->inode->bytes, position, whence);
  file->position = file_offset(position);
  return static_cast<long>(position);
}

/// Calls `step` with the count so far and a size, until it returns less. An error counts only at the beginning.
long transfer_in_steps(std::size_t size, const std::function<long(std::size_t, std::size_t)>& step) {
  size = std::min(file_offset(size), most_file_bytes_of_call);
  for (std::size_t done = 0;;) {
    const std::size_t wanted = std::min(size - done, file_bytes_at_once);
    long count = 0;
    try {
      count = step(done, wanted);
    } catch (const Errno& error) {
      count = -error.number;
    }
    if (count < 0) return done == 0 ? count : static_cast<long>(done);
    done += count;
    if (done == size || static_cast<std::size_t>(count) < wanted) return static_cast<long>(done);
  }
}

long read_file_at(Call& call, const Pieces& pieces) {
  const std::uint64_t offset = file_offset(call.args[3]);
  const auto file = usable_file(call, ESPIPE);
  if (!file->is_readable()) return -EBADF;
  return transfer_in_steps(size_of(pieces), [&](std::size_t done, std::size_t size) {
    std::string bytes;
    const long count = file->read_at(offset + done, bytes, size);
    scatter(call, pieces, bytes, done);
    return count;
  });
}

/// Without an offset it writes at the position of the file, and moves that.
long write_file_at(Call& call, const Pieces& pieces, std::optional<std::uint64_t> given, int flags = 0) {
  const auto file = usable_file(call, ESPIPE);
  if (!file->is_writable()) return -EBADF;
  const std::uint64_t offset = file->start_of_write(given, (flags & RWF_APPEND) != 0);
  const long count = transfer_in_steps(size_of(pieces), [&](std::size_t done, std::size_t size) {
    return file->write_at(offset + done, gather(call, pieces, done, size));
  });
  if (count <= 0) return count;
  if (!given) file->position = offset + count;
  const int sync_flags = ((flags & RWF_SYNC) != 0 ? O_SYNC : 0) | ((flags & RWF_DSYNC) != 0 ? O_DSYNC : 0);
  return file->sync_written(call, count, file->flags | sync_flags);
}

Pieces listed_file_pieces(const Call& call) { return pieces_at(call, call.args[1], call.args[2]); }

/// preadv2 and pwritev2.
long transfer_with_flags(Call& call) {
  const bool reads = call.number == SYS_preadv2, has_offset = static_cast<long>(call.args[3]) != -1;
  const int flags = call.integer(5);
  if ((flags & ~(RWF_HIPRI | RWF_DSYNC | RWF_SYNC | RWF_APPEND | RWF_NOWAIT)) != 0) return -EOPNOTSUPP;
  // A read of a file never waits, because all files are in the page cache.
  if ((flags & RWF_NOWAIT) != 0 && (!reads || usable_description(call)->is_pollable()))
    return call.lacks("with RWF_NOWAIT", EOPNOTSUPP);
  if (has_offset && reads) return read_file_at(call, listed_file_pieces(call));
  if (has_offset) return write_file_at(call, listed_file_pieces(call), file_offset(call.args[3]), flags);
  if (!reads && dynamic_cast<OpenFile*>(usable_description(call).get()))
    return write_file_at(call, listed_file_pieces(call), std::nullopt, flags);
  Call plain = call;
  plain.number = reads ? SYS_readv : SYS_writev;
  return plain.dispatch();
}

long resize_file(Call& call, const PathEnd& end, std::uint64_t size) {
  const InodePtr& file = end.inode;
  if (size > FileBytes::largest) return -EFBIG;
  const int seal = size < file->bytes->size() ? F_SEAL_SHRINK : F_SEAL_GROW;
  if (size != file->bytes->size() && (file->seals & seal) != 0) return -EPERM;
  files_of(call).disk.resize(file, size);
  notify_file(end, IN_MODIFY);
  return 0;
}

long truncate_by_path(Call& call) {
  const std::uint64_t size = file_offset(call.args[1]);
  const PathEnd end = first_path(call);
  const InodePtr& file = end.inode;
  if (file && file->is_folder()) return -EISDIR;
  if (!file || !file->is_regular()) return -EINVAL;
  file->require(W_OK, &call.process);
  files_of(call).prepare_for_writing(*file);
  return resize_file(call, end, size);
}

long truncate_by_descriptor(Call& call) {
  const std::uint64_t size = file_offset(call.args[1]);
  if (dynamic_cast<const SdkOutput*>(usable_description(call).get())) return 0;  // else the SDK of Go stays silent
  const auto file = usable_file(call, EINVAL);
  if (!file->inode->bytes || !file->is_writable()) return -EINVAL;
  return resize_file(call, file->location(), size);
}

long allocate_in_file(Call& call) {
  const auto description = usable_description(call);
  const ByteRange range{file_offset(call.args[2]), call.args[2] + file_offset(call.args[3])};
  if (range.size() == 0) return -EINVAL;
  const bool keeps_size = (call.integer(1) & FALLOC_FL_KEEP_SIZE) != 0;
  const int mode = call.integer(1) & ~FALLOC_FL_KEEP_SIZE;
  const bool punches = mode == FALLOC_FL_PUNCH_HOLE && keeps_size;
  if (mode == FALLOC_FL_COLLAPSE_RANGE || mode == FALLOC_FL_INSERT_RANGE)
    return call.lacks("to collapse or insert a range", EOPNOTSUPP);
  if (mode != 0 && mode != FALLOC_FL_ZERO_RANGE && !punches) return -EOPNOTSUPP;
  if (!description->is_writable()) return -EBADF;
  const PathEnd end = usable_file(call, ESPIPE)->location();
  const InodePtr& file = end.inode;
  if (!file->bytes) return -ENODEV;
  if (range.end > FileBytes::largest) return -EFBIG;
  if (mode != 0 && (file->seals & (F_SEAL_WRITE | F_SEAL_FUTURE_WRITE)) != 0) return -EPERM;
  SimulatedDisk& disk = files_of(call).disk;
  if (punches) disk.punch_hole(file, range);
  else if (mode != 0) disk.write_zeros(file, range);
  else disk.allocate(file, range);
  if (!keeps_size && range.end > file->bytes->size()) return resize_file(call, end, range.end);
  notify_file(end, IN_MODIFY);
  return 0;
}

long take_file_advice(Call& call) {
  struct stat status{};
  usable_description(call)->describe(status);
  if (S_ISFIFO(status.st_mode)) return -ESPIPE;
  file_offset(call.args[2]);
  return call.integer(3) < POSIX_FADV_NORMAL || call.integer(3) > POSIX_FADV_NOREUSE ? -EINVAL : 0;
}

long read_file_ahead(Call& call) {
  if (!usable_description(call)->is_readable()) return -EBADF;
  return usable_file(call, EINVAL)->inode->is_regular() ? 0 : -EINVAL;
}

}  // namespace

Handlers content_calls() {
  return {
      {SYS_lseek, seek_in_file},
      {SYS_pread64, [](Call& c) { return read_file_at(c, {{c.args[1], c.args[2]}}); }},
      {SYS_preadv, [](Call& c) { return read_file_at(c, listed_file_pieces(c)); }},
      {SYS_pwrite64, [](Call& c) { return write_file_at(c, {{c.args[1], c.args[2]}}, file_offset(c.args[3])); }},
      {SYS_pwritev, [](Call& c) { return write_file_at(c, listed_file_pieces(c), file_offset(c.args[3])); }},
      {SYS_preadv2, transfer_with_flags},
      {SYS_pwritev2, transfer_with_flags},
      {SYS_truncate, truncate_by_path},
      {SYS_ftruncate, truncate_by_descriptor},
      {SYS_fallocate, allocate_in_file},
      {SYS_fadvise64, take_file_advice},
      {SYS_readahead, read_file_ahead},
  };
}

}  // namespace faultline::kernel
