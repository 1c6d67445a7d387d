#include "kernel/snapshot/mappings.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>

namespace faultline::kernel {
namespace {

struct ForkAdvice {
  std::string_view flag;
  std::uint64_t set, clear;
};
constexpr std::array<ForkAdvice, 2> fork_advice{
    {{"dc", MADV_DONTFORK, MADV_DOFORK}, {"wf", MADV_WIPEONFORK, MADV_KEEPONFORK}}};

void give_fork_advice(Injector& process, const std::vector<MemoryRegion>& regions, std::uint64_t ForkAdvice::* which) {
  for (const MemoryRegion& region : regions)
    for (const ForkAdvice& advice : fork_advice)
      if (region.has_flag(advice.flag)) process.call(SYS_madvise, {region.from, region.size(), advice.*which});
}

std::uint64_t protection_of(const MemoryRegion& region) {
  return (region.is_readable ? PROT_READ : 0) | (region.is_writable ? PROT_WRITE : 0) |
         (region.is_executable ? PROT_EXEC : 0);
}

void make_region_readable(Injector& process, const MemoryRegion& region) {
  if (!region.is_readable) process.call(SYS_mprotect, {region.from, region.size(), PROT_READ});
}

/// The addresses at which anonymous shared memory may be nonzero. Reading the other pages would allocate them. The page
/// tables do not show what other processes have written, but mincore does, unless a page is in swap.
std::vector<ByteRange> populated_parts_of(Injector& process, const MemoryRegion& region) {
  constexpr Address page = MemoryRegion::page, step = sizeof(SharedLayout::scratch) * page;
  ByteRanges parts;
  for (Address from = region.from; from < region.to; from += step) {
    const Address size = std::min(step, region.to - from);
    process.call(SYS_mincore, {from, size, Injector::scratch});
    const std::string resident = process.tracee().read(Injector::scratch, size / page);
    for (std::size_t i = 0; i < resident.size(); ++i)
      if ((resident[i] & 1) != 0) parts.add({from + i * page, from + (i + 1) * page});
  }
  for (const MemoryRegion& now : detailed_regions_of(process.tracee()))
    if (now.inode == region.inode && now.uses_swap) return {{region.from, region.to}};
  return parts.within({region.from, region.to});
}

/// Maps a file of the working directory in place of the region. A private mapping keeps the pages that it has modified.
void replace_mapping(Injector& process, const MemoryRegion& region, const std::string& name) {
  if (region.has_flag("gu")) throw std::runtime_error("shared memory or a mapped file has guard pages");
  std::map<Address, std::string> modified;
  if (!region.is_shared) {
    make_region_readable(process, region);
    read_region(process.tracee(), region, Pages::Modified,
                [&](Address at, std::string_view bytes) { modified.emplace(at, bytes); });
  }
  const std::uint64_t access = region.is_shared && region.has_flag("mw") ? O_RDWR : O_RDONLY;
  const std::uint64_t flags =
      MAP_FIXED | (region.is_shared ? MAP_SHARED : MAP_PRIVATE) | (region.has_flag("nr") ? MAP_NORESERVE : 0);
  const std::uint64_t protection = modified.empty() ? protection_of(region) : PROT_READ | PROT_WRITE;
  const std::uint64_t file = process.call(SYS_open, {process.put_string(name), access});
  process.call(SYS_mmap, {region.from, region.size(), protection, flags, file, region.offset});
  process.call(SYS_close, {file});
  // A fault in a hole would otherwise read megabytes of zeros ahead.
  if (region.is_shared) process.call(SYS_madvise, {region.from, region.size(), MADV_RANDOM});
  for (const auto& [at, bytes] : modified) process.tracee().write(at, bytes);
  if (protection != protection_of(region))
    process.call(SYS_mprotect, {region.from, region.size(), protection_of(region)});
}

}  // namespace

void suspend_fork_advice(Injector& process, const std::vector<MemoryRegion>& regions) {
  give_fork_advice(process, regions, &ForkAdvice::clear);
}

void restore_fork_advice(Injector& process, const std::vector<MemoryRegion>& regions) {
  give_fork_advice(process, regions, &ForkAdvice::set);
}

/// Returns the name of the file.
std::string Remapper::copy_to_file(Injector& process, const MemoryRegion& region) {
  std::string name = "anonymous-" + std::to_string(region.inode);
  AnonymousFile& file = anonymous_[name];
  const ByteRange range{region.offset, region.offset + region.size()};
  if (file.copied.contains(range)) return name;
  file.copied.add(range);
  file.size = std::max(file.size, range.end);
  require_of_host(ftruncate(store_.descriptor(name), static_cast<off_t>(file.size)), "storing shared memory");
  make_region_readable(process, region);
  for (const ByteRange part : populated_parts_of(process, region))
    read_region(process.tracee(), {part.begin, part.end}, Pages::All, [&](Address at, std::string_view bytes) {
      store_.write(name, region.offset + (at - region.from), bytes);
    });
  return name;
}

void Remapper::remap(Injector& process, const AddressSpace& memory, const std::vector<MemoryRegion>& regions) {
  process.call(SYS_chdir, {process.put_string(store_.path())});
  for (const MemoryRegion& region : regions) {
    if (region.is_shared && region.path == "/dev/zero") {
      replace_mapping(process, region, copy_to_file(process, region));
      continue;
    }
    // Host files never change, and neither do the copies that execve has mapped.
    const std::string name = store_.name_of(region.path);
    if (name.empty() || (!region.is_shared && !memory.find(region.path))) continue;
    store_.copy_from_snapshot(name);
    replace_mapping(process, region, name);
  }
}

}  // namespace faultline::kernel
