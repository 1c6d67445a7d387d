// unwind.hpp: finds the calls that are active in a stopped thread.
#pragma once
#include <map>

#include "kernel/ptrace/tracee.hpp"

namespace faultline::kernel {

// Both return the address of the current instruction, and then an address inside each call instruction.

/// Follows rbp, which Go always maintains.
std::vector<Address> unwind_by_frame_pointers(const Tracee&);
/// Uses the unwind tables of the host files that are loaded at these addresses. Without tables, it follows rbp.
std::vector<Address> unwind_by_tables(const Tracee&, const std::map<Address, std::string>& binaries);

}  // namespace faultline::kernel
