// syscall_sites.hpp: decides whether a fault can be injected at a syscall, before its handler runs.
//
// Only TCP sockets and what programs have put on the disk count. Libraries and other host files would add thousands of
// sites that say nothing about the system, and so would Python's bytecode caches. Deciding has no effect on the
// machine.
#pragma once
#include "kernel/calls/call.hpp"
#include "sim/fault/syscall_site.hpp"

namespace faultline::kernel {

struct SyscallSite {
  SyscallClass kind;
  std::string object;             ///< a path, or such as "port 2379"
  std::uint64_t short_count = 0;  ///< the third argument of a short transfer; 0 if there can be none
};

std::optional<SyscallSite> site_of_syscall(const Call&);

}  // namespace faultline::kernel
