// segments.cpp: the shared memory of System V. Each segment is a file in the store.
#include <sys/mman.h>
#include <sys/shm.h>
#include <unistd.h>

#include <set>

#include "kernel/calls/call.hpp"
#include "kernel/calls/memory.hpp"
#include "kernel/files/parts.hpp"
#include "kernel/ptrace/tracer.hpp"

namespace faultline::kernel {

struct Segment {
  Segment(std::string name, Store& store) : name(std::move(name)), store(store) {}
  ~Segment() { store.remove(name); }
  Segment(const Segment&) = delete;
  Segment& operator=(const Segment&) = delete;

  const std::string name;
  Store& store;
  shmid_ds status{};  ///< but for shm_nattch
};

struct Segments {
  Duration boot{};  ///< Clocks::monotonic_offset, which a loss of power changes
  int last_id = 0;
  std::map<int, std::shared_ptr<Segment>> by_id;
};

namespace {

std::size_t count_attachments(const Kernel& kernel, const Segment& segment) {
  std::set<const AddressSpace*> seen;
  std::size_t count = 0;
  for (const Process& process : kernel.processes) {
    if (!process.memory || process.status || !seen.insert(process.memory.get()).second) continue;
    for (const auto& [address, attached] : process.memory->segments) count += attached.get() == &segment ? 1 : 0;
  }
  return count;
}

/// Also drops the segments that have ended.
Segments& segments_of(Kernel& kernel) {
  std::shared_ptr<Segments>& segments = kernel.tracer->segments;
  if (!segments) segments = std::make_shared<Segments>();
  if (segments->boot != kernel.clocks.monotonic_offset) segments->by_id.clear();
  segments->boot = kernel.clocks.monotonic_offset;
  std::erase_if(segments->by_id, [&](const auto& entry) {
    return (entry.second->status.shm_perm.mode & SHM_DEST) != 0 && count_attachments(kernel, *entry.second) == 0;
  });
  return *segments;
}

std::shared_ptr<Segment> segment_of(Call& call) {
  const Segments& segments = segments_of(call.kernel);
  const auto found = segments.by_id.find(call.integer(0));
  if (found == segments.by_id.end()) throw Errno{EINVAL};
  return found->second;
}

time_t time_for_segment(const Call& call) { return call.kernel.clocks.read(CLOCK_REALTIME) / 1s; }

long get_segment(Call& call) {
  const key_t key = call.integer(0);
  const std::uint64_t size = call.args[1];
  const int flags = call.integer(2);
  Segments& segments = segments_of(call.kernel);
  for (const auto& [id, segment] : segments.by_id) {
    if (key == IPC_PRIVATE || segment->status.shm_perm.__key != key) continue;
    if ((flags & IPC_CREAT) != 0 && (flags & IPC_EXCL) != 0) return -EEXIST;
    return size > segment->status.shm_segsz ? -EINVAL : id;
  }
  if (key != IPC_PRIVATE && (flags & IPC_CREAT) == 0) return -ENOENT;
  if (size == 0 || size > std::uint64_t{1} << 40) return -EINVAL;
  if ((flags & SHM_HUGETLB) != 0) return -ENOMEM;
  if (segments.by_id.size() >= 4096) return -ENOSPC;

  const int id = ++segments.last_id;
  auto segment = std::make_shared<Segment>("segment-" + std::to_string(id), call.kernel.files->parts().store);
  if (ftruncate(segment->store.descriptor(segment->name), static_cast<off_t>((size + 4095) / 4096 * 4096)) != 0)
    return call.lacks("for more than the host can store", ENOMEM);
  shmid_ds& status = segment->status;
  status.shm_perm.__key = key;
  status.shm_perm.uid = status.shm_perm.cuid = call.process.credentials.user.effective;
  status.shm_perm.gid = status.shm_perm.cgid = call.process.credentials.group.effective;
  status.shm_perm.mode = flags & 0777;
  status.shm_segsz = size;
  status.shm_cpid = call.process.id;
  status.shm_ctime = time_for_segment(call);
  segments.by_id[id] = std::move(segment);
  return id;
}

long attach_segment(Call& call) {
  const std::shared_ptr<Segment> segment = segment_of(call);
  const int flags = call.integer(2);
  const Address wanted = (flags & SHM_RND) != 0 ? call.args[1] / 4096 * 4096 : call.args[1];
  if (wanted % 4096 != 0 || (wanted == 0 && (flags & SHM_REMAP) != 0)) return -EINVAL;
  const bool is_writable = (flags & SHM_RDONLY) == 0;
  const unsigned needed = is_writable ? 0600 : 0400;
  if ((segment->status.shm_perm.mode & needed) != needed) return -EACCES;
  const std::uint64_t protection =
      PROT_READ | (is_writable ? PROT_WRITE : 0) | ((flags & SHM_EXEC) != 0 ? PROT_EXEC : 0);
  const std::uint64_t place = wanted == 0 ? 0 : (flags & SHM_REMAP) != 0 ? MAP_FIXED : MAP_FIXED_NOREPLACE;
  const long address = map_real_file(call, segment->name, is_writable,
                                     {wanted, segment->status.shm_segsz, protection, MAP_SHARED | place});
  if (address < 0) return address == -EEXIST ? -EINVAL : address;
  memory_of(call.process).segments[address] = segment;
  segment->status.shm_atime = time_for_segment(call);
  segment->status.shm_lpid = call.process.id;
  return address;
}

long detach_segment(Call& call) {
  const auto attached = memory_of(call.process).segments.extract(call.args[0]);
  if (!attached) return -EINVAL;
  shmid_ds& status = attached.mapped()->status;
  status.shm_dtime = time_for_segment(call);
  status.shm_lpid = call.process.id;
  return call.tracee.run(SYS_munmap, {call.args[0], status.shm_segsz});
}

long control_segment(Call& call) {
  const int command = call.integer(1);
  if (command == IPC_INFO || command == SHM_INFO || command == SHM_STAT || command == SHM_STAT_ANY)
    return call.lacks("to list segments", EINVAL);
  const std::shared_ptr<Segment> segment = segment_of(call);
  shmid_ds& status = segment->status;
  switch (command) {
    case IPC_STAT:
      status.shm_nattch = count_attachments(call.kernel, *segment);
      call.tracee.put(call.args[2], status);
      return 0;
    case IPC_SET:
      status.shm_perm.mode =
          (status.shm_perm.mode & ~0777U) | (call.tracee.get<shmid_ds>(call.args[2]).shm_perm.mode & 0777);
      status.shm_ctime = time_for_segment(call);
      return 0;
    case IPC_RMID:
      status.shm_perm.mode |= SHM_DEST;
      status.shm_perm.__key = IPC_PRIVATE;
      return 0;
    case SHM_LOCK:
    case SHM_UNLOCK:
      return 0;
    default:
      return -EINVAL;
  }
}

}  // namespace

Handlers segments_calls() {
  return {{SYS_shmget, get_segment},
          {SYS_shmat, attach_segment},
          {SYS_shmdt, detach_segment},
          {SYS_shmctl, control_segment}};
}

}  // namespace faultline::kernel
