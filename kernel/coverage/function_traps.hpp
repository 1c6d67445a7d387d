// function_traps.hpp: an int3 at the entry of each function that no run has entered yet.
//
// Tracee removes a trap when a thread hits it, and hides the others from all who read code. A hit is no stop for the
// rest of the kernel, so it takes no simulated time and changes no digest.
#pragma once
#include "kernel/coverage/coverage_files.hpp"
#include "kernel/ptrace/regions.hpp"

namespace faultline::kernel {

/// Those of a program, which its threads and forks share.
class FunctionTraps {
 public:
  static constexpr char int3 = '\xcc';

  /// Sets the traps of a private mapping of code. `name` is the file name on the machine.
  void set(const Tracee&, const MemoryRegion&, const std::string& name);
  /// If a function begins at the address, marks it as entered and returns its first byte.
  std::optional<char> enter(Address) const;
  /// Replaces the traps in bytes that were read from this address.
  void hide(Address, std::string& bytes) const;

 private:
  struct Mapping {
    Address from, to, base;  ///< `base` is where the start of the file would be
    const FunctionTable* table;
  };
  /// Calls `use(address, table, index)` for each function that begins in the range.
  template <class Use> void for_each_entry(Address from, Address to, const Use& use) const;

  std::vector<Mapping> mappings_;
};

}  // namespace faultline::kernel
