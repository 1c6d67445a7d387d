#include "kernel/coverage/function_traps.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <stdexcept>

namespace faultline::kernel {

template <class Use> void FunctionTraps::for_each_entry(Address from, Address to, const Use& use) const {
  for (const Mapping& mapping : mappings_) {
    if (to <= mapping.from || mapping.to <= from) continue;
    const std::vector<std::uint64_t>& offsets = mapping.table->offsets;
    for (auto at = std::ranges::lower_bound(offsets, std::max(from, mapping.from) - mapping.base);
         at != offsets.end() && mapping.base + *at < std::min(to, mapping.to); ++at)
      use(mapping.base + *at, *mapping.table, static_cast<std::size_t>(at - offsets.begin()));
  }
}

/// Only the pages with a trap are written, so that the others remain shared with the file.
void FunctionTraps::set(const Tracee& tracee, const MemoryRegion& region, const std::string& name) {
  const FunctionTable* const table = function_table_of(region.path, name);
  if (!table) return;
  std::erase_if(mappings_, [&](const Mapping& old) { return old.from < region.to && region.from < old.to; });
  mappings_.push_back({region.from, region.to, region.from - region.offset, table});
  const int memory = open(tracee.proc("mem").c_str(), O_WRONLY | O_CLOEXEC);
  bool has_failed = memory < 0;
  for (Address page = region.from; page < region.to && !has_failed; page += MemoryRegion::page) {
    std::string bytes;
    for_each_entry(page, page + MemoryRegion::page, [&](Address entry, const FunctionTable&, std::size_t index) {
      if (table->entered[index] != 0 || table->first_bytes[index] == int3) return;
      if (bytes.empty()) bytes = tracee.read_with_traps(page, MemoryRegion::page);
      bytes[entry - page] = int3;
    });
    has_failed = !bytes.empty() && pwrite(memory, bytes.data(), bytes.size(), static_cast<off_t>(page)) < 0;
  }
  if (memory >= 0) close(memory);
  if (has_failed) throw std::runtime_error("--coverage cannot write to the code of " + name + " on this host");
}

std::optional<char> FunctionTraps::enter(Address address) const {
  std::optional<char> first_byte;
  for_each_entry(address, address + 1, [&](Address, const FunctionTable& table, std::size_t index) {
    table.entered[index] = 1;
    if (table.first_bytes[index] != int3) first_byte = table.first_bytes[index];
  });
  return first_byte;
}

void FunctionTraps::hide(Address address, std::string& bytes) const {
  for_each_entry(address, address + bytes.size(), [&](Address entry, const FunctionTable& table, std::size_t index) {
    if (bytes[entry - address] == int3) bytes[entry - address] = table.first_bytes[index];
  });
}

}  // namespace faultline::kernel
