// Locks of files, and seals.
#include <sys/file.h>

#include <cstddef>

#include "kernel/calls/paths.hpp"
#include "kernel/core/constant_names.hpp"

namespace faultline::kernel {
namespace {

constexpr std::uint64_t end_of_all_locks = std::uint64_t{1} << 63;

const FileLock* lock_in_the_way(const Inode& inode, const FileLock& wanted) {
  const auto found = std::ranges::find_if(inode.locks, [&](const FileLock& held) {
    return held.is_of_flock == wanted.is_of_flock && !held.has_owner_of(wanted) &&
           (held.is_exclusive || wanted.is_exclusive) && held.range.begin < wanted.range.end &&
           wanted.range.begin < held.range.end;
  });
  return found == inode.locks.end() ? nullptr : &*found;
}

/// Takes the range out of the locks of its owner. If `holds`, the lock takes its place, and joins its neighbours.
void replace_file_locks(Inode& inode, FileLock lock, bool holds) {
  std::vector<FileLock> locks;
  const auto add_part = [&](FileLock held, ByteRange range) {
    held.range = range;
    if (range.begin < range.end) locks.push_back(held);
  };
  const ByteRange range = lock.range;
  for (const FileLock& held : inode.locks) {
    if (!held.has_owner_of(lock) || held.range.end < range.begin || range.end < held.range.begin) {
      locks.push_back(held);
    } else if (holds && held.is_exclusive == lock.is_exclusive) {
      lock.range = {std::min(lock.range.begin, held.range.begin), std::max(lock.range.end, held.range.end)};
    } else {
      add_part(held, {held.range.begin, range.begin});
      add_part(held, {range.end, held.range.end});
    }
  }
  if (holds) locks.push_back(lock);
  std::ranges::stable_sort(locks, {}, [](const FileLock& one) { return one.range.begin; });
  inode.locks = std::move(locks);
}

/// Whether the owners of the locks in the way wait for this process, perhaps through other processes.
bool would_deadlock(const FileSystem::Parts& files, const Inode& inode, const FileLock& wanted) {
  const FileLock* held = lock_in_the_way(inode, wanted);
  for (int steps = 0; steps < 10 && held && !held->description; ++steps) {
    if (held->process == wanted.process) return true;
    const auto found = files.lock_waits.find(held->process);
    const auto wait = found == files.lock_waits.end() ? nullptr : found->second.lock();
    held = wait ? lock_in_the_way(*wait->file, wait->lock) : nullptr;
  }
  return false;
}

long take_file_lock(Call& call, const InodePtr& file, const FileLock& lock, bool waits) {
  if (!lock_in_the_way(*file, lock)) {
    replace_file_locks(*file, lock, true);
    return 0;
  }
  if (!waits) return -EAGAIN;
  const auto wait = std::make_shared<LockWait>(LockWait{file, lock});
  if (!lock.description) {
    if (would_deadlock(files_of(call), *file, lock)) return -EDEADLK;
    files_of(call).lock_waits[lock.process] = wait;
  }
  return call.wait_or_repeat([wait] { return !lock_in_the_way(*wait->file, wait->lock); });
}

long lock_whole_file(Call& call) {
  const int operation = call.integer(1) & ~LOCK_NB;
  if (operation != LOCK_SH && operation != LOCK_EX && operation != LOCK_UN) return -EINVAL;
  const auto description = usable_description(call);
  const InodePtr file = end_at(description).inode;
  if (!file) return call.lacks("for something that is no file", ENOLCK);
  const FileLock lock{true, description.get(), 0, {0, end_of_all_locks}, operation == LOCK_EX};
  replace_file_locks(*file, lock, false);
  return operation == LOCK_UN ? 0 : take_file_lock(call, file, lock, (call.integer(1) & LOCK_NB) == 0);
}

ByteRange range_of_lock(const struct flock& request, const OpenFile& file) {
  if (request.l_whence < SEEK_SET || request.l_whence > SEEK_END) throw Errno{EINVAL};
  const std::uint64_t base = request.l_whence == SEEK_SET   ? 0
                             : request.l_whence == SEEK_CUR ? file.position
                                                            : file.size();
  std::int64_t start = 0;
  if (__builtin_add_overflow(base, request.l_start, &start)) throw Errno{EOVERFLOW};
  if (start < 0 || (request.l_len < 0 && start + request.l_len < 0)) throw Errno{EINVAL};
  const auto from = static_cast<std::uint64_t>(start), other = from + request.l_len;
  if (other > end_of_all_locks) throw Errno{EOVERFLOW};
  return request.l_len < 0 ? ByteRange{other, from} : ByteRange{from, request.l_len == 0 ? end_of_all_locks : other};
}

long put_lock_in_the_way(Call& call, struct flock answer, const FileLock* held) {
  answer.l_type = F_UNLCK;
  if (held) {
    answer.l_type = held->is_exclusive ? F_WRLCK : F_RDLCK;
    answer.l_whence = SEEK_SET;
    answer.l_start = static_cast<off_t>(held->range.begin);
    answer.l_len = held->range.end == end_of_all_locks ? 0 : static_cast<off_t>(held->range.size());
    answer.l_pid = held->description ? -1 : held->process;
  }
  // Field by field, because the padding must stay as it is.
  call.tracee.put(call.args[2], std::array{answer.l_type, answer.l_whence});
  call.tracee.put(call.args[2] + offsetof(struct flock, l_start), std::array{answer.l_start, answer.l_len});
  call.tracee.put(call.args[2] + offsetof(struct flock, l_pid), answer.l_pid);
  return 0;
}

long control_seals(Call& call) {
  const auto file = usable_file(call, EINVAL);
  Inode& inode = *file->inode;
  if (!inode.bytes || inode.volume != Volume::Memory) return -EINVAL;
  if (call.integer(1) == F_GET_SEALS) return inode.seals;
  allow_only_flags(call.args[2], F_SEAL_SEAL | F_SEAL_SHRINK | F_SEAL_GROW | F_SEAL_WRITE | F_SEAL_FUTURE_WRITE);
  if (!file->is_writable() || (inode.seals & F_SEAL_SEAL) != 0) return -EPERM;
  inode.seals |= call.integer(2);
  return 0;
}

}  // namespace

long control_locks(Call& call) {
  const int command = call.integer(1);
  if (command == F_ADD_SEALS || command == F_GET_SEALS) return control_seals(call);
  const bool is_of_description = command == F_OFD_GETLK || command == F_OFD_SETLK || command == F_OFD_SETLKW;
  if (!is_of_description && command != F_GETLK && command != F_SETLK && command != F_SETLKW)
    return call.lacks("with the command " + name_of_fcntl_command(command), EINVAL);
  const auto file = std::dynamic_pointer_cast<OpenFile>(usable_description(call));
  if (!file) return call.lacks("to lock something that is no file", ENOLCK);
  const auto request = call.tracee.get<struct flock>(call.args[2]);
  if (request.l_type != F_RDLCK && request.l_type != F_WRLCK && request.l_type != F_UNLCK) return -EINVAL;
  if (is_of_description && request.l_pid != 0) return -EINVAL;
  const FileLock lock{false, is_of_description ? file.get() : nullptr, is_of_description ? 0 : call.process.id,
                      range_of_lock(request, *file), request.l_type == F_WRLCK};
  if (command == F_GETLK || command == F_OFD_GETLK)
    return request.l_type == F_UNLCK ? -EINVAL
                                     : put_lock_in_the_way(call, request, lock_in_the_way(*file->inode, lock));
  if (request.l_type == F_UNLCK) {
    replace_file_locks(*file->inode, lock, false);
    return 0;
  }
  if (lock.is_exclusive ? !file->is_writable() : !file->is_readable()) return -EBADF;
  return take_file_lock(call, file->inode, lock, command == F_SETLKW || command == F_OFD_SETLKW);
}

Handlers locks_calls() { return {{SYS_flock, lock_whole_file}}; }

}  // namespace faultline::kernel
