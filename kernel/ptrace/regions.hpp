// regions.hpp: the memory of a real process, as /proc shows it.
#pragma once
#include <functional>
#include <vector>

#include "kernel/ptrace/tracee.hpp"

namespace faultline::kernel {

/// A line of /proc/PID/maps.
struct MemoryRegion {
  static constexpr Address page = 4096;
  Address from = 0, to = 0;
  std::uint64_t offset = 0;  ///< in the file
  bool is_readable = false, is_writable = false, is_executable = false, is_shared = false;
  std::string path{};  ///< of the host, or such as "[stack]", or empty
  std::uint64_t inode = 0;
  // Only detailed_regions_of() sets these.
  std::string flags{};  ///< VmFlags of proc(5)
  bool uses_swap = false;

  Address size() const { return to - from; }
  bool has_flag(std::string_view flag) const { return flags.find(flag) != std::string::npos; }
  bool has_file() const { return path.starts_with('/'); }
};

std::vector<MemoryRegion> regions_of(const Tracee&);
std::vector<MemoryRegion> detailed_regions_of(const Tracee&);  ///< slower, because it walks the page tables

enum class Pages : std::uint8_t {
  All,
  Used,      ///< that the process has touched, because runtimes reserve gigabytes
  Modified,  ///< that a private mapping no longer shares with its file
};

/// Calls `use` with pieces of the region, and leaves out what cannot be read.
void read_region(const Tracee&, const MemoryRegion&, Pages, const std::function<void(Address, std::string_view)>& use);

}  // namespace faultline::kernel
