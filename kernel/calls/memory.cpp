// memory.cpp: mappings of files, and the calls of memory whose results would depend on the host.
#include "kernel/calls/memory.hpp"

#include <sys/mman.h>

#include <set>

#include "kernel/calls/call.hpp"
#include "kernel/files/parts.hpp"
#include "kernel/ptrace/regions.hpp"
#include "kernel/ptrace/spawn.hpp"
#include "kernel/ptrace/tracer.hpp"

namespace faultline::kernel {
namespace {

constexpr Address size_of_memory_page = MemoryRegion::page;

/// `shown` is a path in /proc/PID/maps.
bool is_shown_as(const std::string& real_path, const std::string& shown) {
  if (real_path.starts_with('/')) return shown == real_path;
  return shown.ends_with("/" + real_path.substr(real_path.starts_with("./") ? 2 : 0));
}

void forget_unmapped_files(AddressSpace& memory, const Tracee& tracee) {
  std::set<std::string> shown;
  for (const MemoryRegion& region : regions_of(tracee)) shown.insert(region.path);
  std::erase_if(memory.files, [&](const auto& entry) {
    const std::string& real_path = std::get<0>(entry.first);
    // A file of the host stays, because /proc may show it under another name.
    if (real_path.starts_with('/')) return false;
    return std::ranges::none_of(shown, [&](const std::string& path) { return is_shown_as(real_path, path); });
  });
  memory.files_before_cleaning = 2 * memory.files.size() + 64;
}

// A machine grants any size, as Linux does with vm.overcommit_memory = 1. So the host must not count the mapping.
long map_anonymous_memory(Call& call) {
  constexpr std::uint64_t half_of_addresses = std::uint64_t{1} << 46;
  const std::uint64_t size = call.args[1];
  if (size < large_mapping || size >= half_of_addresses || (call.args[3] & MAP_32BIT) != 0) return call.pass();
  call.args[3] |= MAP_NORESERVE;
  const long result = call.pass();
  if (result == -ENOMEM && (call.args[2] & PROT_WRITE) != 0)
    return call.lacks("for more memory than the host grants", ENOMEM);
  return result;
}

long map_memory(Call& call) {
  std::uint64_t& flags = call.args[3];
  if (call.args[5] % size_of_memory_page != 0) return -EINVAL;
  flags &= ~std::uint64_t{MAP_LOCKED};  // the host has a limit for it
  if ((flags & MAP_ANONYMOUS) != 0) return (flags & MAP_HUGETLB) != 0 ? -ENOMEM : map_anonymous_memory(call);

  const std::shared_ptr<Description> description = call.description(call.integer(4));
  if ((description->flags & O_PATH) != 0) return -EBADF;
  const std::uint64_t type = flags & MAP_TYPE;
  if (call.args[1] == 0 || type == 0 || type > MAP_SHARED_VALIDATE || (flags & MAP_HUGETLB) != 0) return -EINVAL;
  const bool is_shared = type != MAP_PRIVATE, is_writable = is_shared && description->is_writable();
  std::shared_ptr<FileMapping> mapping = call.kernel.files->map(*description, is_shared, call.integer(2));
  const std::string real_path = mapping->real_path();
  if (real_path.empty()) {
    flags = (flags & ~std::uint64_t{MAP_TYPE}) | (is_shared ? MAP_SHARED : MAP_PRIVATE) | MAP_ANONYMOUS;
    return call.pass();
  }
  const long result = map_real_file(call, real_path, is_writable, call.args);
  if (result < 0) return result;
  if ((call.args[2] & PROT_EXEC) != 0) call.kernel.tracer->prepare_code(call.thread, result, mapping->path());
  AddressSpace& memory = memory_of(call.process);
  memory.files[{real_path, is_shared, is_writable}] = std::move(mapping);
  if (memory.files.size() >= memory.files_before_cleaning) forget_unmapped_files(memory, call.tracee);
  return result;
}

/// Some file systems align a large mapping for huge pages. An anonymous reservation selects the address instead, so
/// that it does not depend on where the host stores the file.
long map_at_portable_address(Tracee& tracee, Arguments arguments) {
  constexpr std::uint64_t huge_page = 2 << 20;
  const std::uint64_t size = arguments[1];
  if (size < huge_page || (arguments[3] & (MAP_FIXED | MAP_FIXED_NOREPLACE | MAP_32BIT)) != 0)
    return tracee.run(SYS_mmap, arguments);
  const long reserved = tracee.run(SYS_mmap, {arguments[0], size, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, ~0UL});
  if (reserved < 0) return reserved;
  arguments[0] = reserved;
  arguments[3] |= MAP_FIXED;
  const long result = tracee.run(SYS_mmap, arguments);
  if (result < 0) tracee.run(SYS_munmap, {arguments[0], size});
  return result;
}

long sys_mmap(Call& call) {
  const long result = map_memory(call);
  if (result == -ENOMEM && (call.args[3] & MAP_HUGETLB) == 0) call.kernel.tracer->note_denied_memory(call.process);
  return result;
}

/// Returns 0 if all pages of the range are mapped, and else -EINVAL or -ENOMEM. It changes nothing.
long check_mapped_range(Call& call, Address from, std::uint64_t size) {
  return call.tracee.run(SYS_msync, {from, size, MS_ASYNC});
}

long sync_memory(Call& call) {
  const Address from = call.args[0], to = from + call.args[1];
  const int flags = call.integer(2);
  if ((flags & ~(MS_ASYNC | MS_SYNC | MS_INVALIDATE)) != 0 || ((flags & MS_ASYNC) != 0 && (flags & MS_SYNC) != 0))
    return -EINVAL;
  if (const long error = check_mapped_range(call, from, call.args[1]); error != 0) return error;
  if ((flags & MS_SYNC) == 0 || from == to) return 0;
  std::vector<std::shared_ptr<FileMapping>> files;
  ByteRanges synced;
  for (const MemoryRegion& region : regions_of(call.tracee)) {
    if (!region.is_shared || region.to <= from || to <= region.from) continue;
    const std::shared_ptr<FileMapping> file = memory_of(call.process).find(region.path);
    if (!file) continue;
    if (!std::ranges::contains(files, file)) files.push_back(file);
    synced.add({region.offset + (std::max(from, region.from) - region.from),
                region.offset + (std::min(to, region.to) - region.from)});
  }
  if (files.size() > 1) return call.lacks("over several files", EINVAL);
  const std::vector<ByteRange> parts = synced.within({0, UINT64_MAX});
  if (parts.size() > 1) return call.lacks("over separate parts of a file", EINVAL);
  return parts.empty() ? 0 : files[0]->sync(call, parts[0]);
}

// The filter lets the usual kinds of advice pass.
long advise_memory(Call& call) {
  constexpr int cold = 20, page_out = 21, populate_read = 22, populate_write = 23, discard_locked = 24;
  constexpr int install_guard = 102, remove_guard = 103;
  switch (call.integer(2)) {
    case MADV_FREE:  // the pages keep their content, as they do in Linux while it has enough memory
    case cold:
    case page_out:
      return check_mapped_range(call, call.args[0], call.args[1]);
    case populate_read:
    case populate_write:
    case discard_locked:
    case install_guard:
    case remove_guard:
      return call.pass();
    default:
      return -EINVAL;
  }
}

// A machine has no swap space, so all pages are as good as locked.
long lock_memory(Call& call) {
  if (call.number == SYS_mlock2 && (call.integer(2) & ~MLOCK_ONFAULT) != 0) return -EINVAL;
  const Address inside = call.args[0] % size_of_memory_page;
  return check_mapped_range(call, call.args[0] - inside, call.args[1] + inside);
}

long lock_all_memory(Call& call) {
  const int flags = call.integer(0);
  const bool is_known = (flags & ~(MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT)) == 0;
  return is_known && (flags & (MCL_CURRENT | MCL_FUTURE)) != 0 ? 0 : -EINVAL;
}

// All mapped pages count as resident, because the truth depends on the host.
long find_resident_pages(Call& call) {
  if (const long error = check_mapped_range(call, call.args[0], call.args[1]); error != 0) return error;
  const std::uint64_t pages = (call.args[1] + size_of_memory_page - 1) / size_of_memory_page, piece = 1 << 16;
  for (std::uint64_t done = 0; done < pages; done += piece)
    call.tracee.write(call.args[2] + done, std::string(std::min(piece, pages - done), 1));
  return 0;
}

}  // namespace

std::shared_ptr<FileMapping> AddressSpace::find(const std::string& shown) const {
  for (auto entry = files.rbegin(); entry != files.rend(); ++entry)  // one that can be written comes first
    if (is_shown_as(std::get<0>(entry->first), shown)) return entry->second;
  return nullptr;
}

AddressSpace& memory_of(Process& process) {
  if (!process.memory) process.memory = std::make_shared<AddressSpace>();
  return *process.memory;
}

void inherit_memory(Process& child, Process& parent, bool is_shared) {
  const AddressSpace& memory = memory_of(parent);
  child.memory = is_shared ? parent.memory : std::make_shared<AddressSpace>(memory);
}

void forget_memory(Process& process) { process.memory.reset(); }

long map_real_file(Call& call, const std::string& real_path, bool is_writable, Arguments arguments) {
  if (is_writable && real_path.starts_with('/')) throw std::logic_error("a program could write to " + real_path);
  call.kernel.files->parts().store.copy_from_snapshot(real_path);
  const std::uint64_t flags = (is_writable ? O_RDWR : O_RDONLY) | O_CLOEXEC | O_NONBLOCK | O_NOCTTY;
  const long file = call.tracee.run(SYS_open, {call.kernel.tracer->copy_to_scratch(real_path), flags});
  if (file < 0) return call.lacks("of a file that the host cannot open", static_cast<int>(-file));
  arguments[4] = file;
  const long result = map_at_portable_address(call.tracee, arguments);
  call.tracee.run(SYS_close, {arguments[4]});
  if (result == -EPERM && (arguments[2] & PROT_EXEC) != 0)
    return call.lacks("for code on a file system of the host with noexec", EPERM);
  return result;
}

Handlers memory_calls() {
  return {{SYS_mmap, sys_mmap},
          {SYS_msync, sync_memory},
          {SYS_madvise, advise_memory},
          {SYS_mlock, lock_memory},
          {SYS_mlock2, lock_memory},
          {SYS_munlock, lock_memory},
          {SYS_mlockall, lock_all_memory},
          {SYS_munlockall, [](Call&) { return 0L; }},
          {SYS_mincore, find_resident_pages}};
}

}  // namespace faultline::kernel
