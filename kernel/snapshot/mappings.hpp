// mappings.hpp: the memory that fork() omits, or leaves connected to the snapshot.
#pragma once
#include "kernel/calls/memory.hpp"
#include "kernel/files/store.hpp"
#include "kernel/ptrace/regions.hpp"
#include "kernel/snapshot/injector.hpp"

namespace faultline::kernel {

/// Between these two, fork() also copies the regions with MADV_DONTFORK or MADV_WIPEONFORK.
void suspend_fork_advice(Injector&, const std::vector<MemoryRegion>&);
void restore_fork_advice(Injector&, const std::vector<MemoryRegion>&);

/// Connects the copied processes of one machine to the store of their branch.
class Remapper {
 public:
  explicit Remapper(Store& store) : store_(store) {}

  /// Changes the real working directory, and replaces each mapping of something that can change. Anonymous shared
  /// memory becomes a file in the store. The regions are those of detailed_regions_of().
  void remap(Injector&, const AddressSpace&, const std::vector<MemoryRegion>&);

 private:
  struct AnonymousFile {
    ByteRanges copied;  // processes may map different parts
    std::uint64_t size = 0;
  };
  std::string copy_to_file(Injector&, const MemoryRegion&);

  Store& store_;
  std::map<std::string, AnonymousFile> anonymous_;  // by name in the store
};

}  // namespace faultline::kernel
