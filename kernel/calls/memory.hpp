// memory.hpp: the mappings of files in the memory of a process. Anonymous memory needs no simulation.
#pragma once
#include <map>
#include <tuple>

#include "kernel/core/process.hpp"

namespace faultline::kernel {

class FileMapping;  // files/file_system.hpp
struct Segment;     // calls/segments.cpp

/// munmap and mremap do not stop a thread. So only the real kernel knows where a file is mapped, and `files` may have
/// some that are no longer mapped.
struct AddressSpace {
  /// The real path, whether the mapping is shared, and whether the file was open for writing.
  using Key = std::tuple<std::string, bool, bool>;
  std::map<Key, std::shared_ptr<FileMapping>> files;
  std::size_t files_before_cleaning = 64;
  std::map<Address, std::shared_ptr<Segment>> segments;
  std::map<Address, int> stops_by_site;  ///< for FastSyscalls
  bool is_from_snapshot = false;         ///< a branch has copied it, or has copied the process that it was forked from

  /// `shown` is a path in /proc/PID/maps. Null if mmap has not mapped this file.
  std::shared_ptr<FileMapping> find(const std::string& shown) const;
};

AddressSpace& memory_of(Process&);
/// Runs mmap with these arguments, but for the descriptor, on a real file. Returns its result.
long map_real_file(Call&, const std::string& real_path, bool is_writable, Arguments);

/// Gives the child of a fork the mappings of its parent. With CLONE_VM, they stay common to both.
void inherit_memory(Process& child, Process& parent, bool is_shared);
/// After execve, and at the end of the process.
void forget_memory(Process&);

}  // namespace faultline::kernel
