// regions.hpp: the memory of a real process, as /proc shows it.
#pragma once
#include <functional>
#include <vector>

#include "nodes/linux/ptrace/tracee.hpp"

namespace faultline::nodes::os {

/// A line of /proc/PID/maps.
struct MemoryRegion {
  static constexpr Address page = 4096;
  Address from = 0, to = 0;
  std::uint64_t offset = 0;  ///< in the file
  bool is_readable = false, is_writable = false, is_executable = false, is_shared = false;
  std::string path{};  ///< of the host, or such as "[stack]", or empty

  bool has_file() const { return path.starts_with('/'); }
};

std::vector<MemoryRegion> regions_of(const Tracee&);

/// Calls `use` with pieces of the region, and leaves out what cannot be read. With `only_used` it also leaves out the
/// pages that the process has never touched, because runtimes reserve gigabytes.
void read_region(const Tracee&, const MemoryRegion&, bool only_used,
                 const std::function<void(Address, std::string_view)>& use);

}  // namespace faultline::nodes::os
