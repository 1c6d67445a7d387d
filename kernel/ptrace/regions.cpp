#include "kernel/ptrace/regions.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <sstream>

namespace faultline::kernel {
namespace {

std::vector<MemoryRegion> read_memory_map(const std::string& path) {
  constexpr std::string_view deleted = " (deleted)";
  std::vector<MemoryRegion> regions;
  std::ifstream maps(path);
  for (std::string line; std::getline(maps, line);) {
    if (!regions.empty() && line[0] >= 'A' && line[0] <= 'Z') {  // a field of smaps
      if (line.starts_with("VmFlags:")) regions.back().flags = line.substr(line.find(':') + 1);
      if (line.starts_with("Swap:")) regions.back().uses_swap = !line.ends_with(" 0 kB");
      continue;
    }
    MemoryRegion region;
    std::istringstream fields(line);
    std::string rights, device;
    char dash = 0;
    fields >> std::hex >> region.from >> dash >> region.to >> rights >> region.offset >> device >> std::dec >>
        region.inode;
    if (!fields || rights.size() != 4) continue;
    std::getline(fields >> std::ws, region.path);
    if (region.path.ends_with(deleted)) region.path.resize(region.path.size() - deleted.size());
    region.is_readable = rights[0] == 'r';
    region.is_writable = rights[1] == 'w';
    region.is_executable = rights[2] == 'x';
    region.is_shared = rights[3] == 's';
    regions.push_back(std::move(region));
  }
  return regions;
}

}  // namespace

std::vector<MemoryRegion> regions_of(const Tracee& tracee) { return read_memory_map(tracee.proc("maps")); }
std::vector<MemoryRegion> detailed_regions_of(const Tracee& tracee) { return read_memory_map(tracee.proc("smaps")); }

void read_region(const Tracee& tracee, const MemoryRegion& region, Pages pages,
                 const std::function<void(Address, std::string_view)>& use) {
  constexpr Address page = MemoryRegion::page;
  constexpr Address shadow_size = Address{1} << 40;  // only a sanitizer maps this much, and a scan would take minutes
  if (pages == Pages::Used && region.size() >= shadow_size) return;
  const auto read_pages = [&](Address from, std::size_t count) {
    try {
      use(from,
          pages == Pages::Modified ? tracee.read_with_traps(from, count * page) : tracee.read(from, count * page));
      return true;
    } catch (const Errno&) {
      return false;
    }
  };
  constexpr std::uint64_t present_or_swapped = 3ULL << 62, file_page = 1ULL << 61;
  const auto is_used = [&](std::uint64_t entry) {
    return (entry & present_or_swapped) != 0 && (pages != Pages::Modified || (entry & file_page) == 0);
  };
  const int map = pages != Pages::All ? open(tracee.proc("pagemap").c_str(), O_RDONLY | O_CLOEXEC) : -1;
  std::vector<std::uint64_t> entries;
  for (Address from = region.from; from < region.to; from += entries.size() * page) {
    entries.resize(std::min<Address>(1024, (region.to - from) / page));
    if (map < 0 || pread(map, entries.data(), entries.size() * 8, from / page * 8) != std::ssize(entries) * 8)
      std::ranges::fill(entries, present_or_swapped);
    for (auto first = std::ranges::find_if(entries, is_used); first != entries.end();) {
      const auto last = std::find_if_not(first, entries.end(), is_used);
      Address at = from + (first - entries.begin()) * page;
      if (!read_pages(at, last - first))  // the mapping is longer than its file
        for (; first != last && read_pages(at, 1); ++first) at += page;
      first = std::find_if(last, entries.end(), is_used);
    }
  }
  if (map >= 0) close(map);
}

}  // namespace faultline::kernel
