// syscalls.hpp: every Linux syscall, and how far the simulated kernel supports it.
//
// The table decides what a syscall without a handler does, and generates docs/reference/syscalls.md. A test checks that
// exactly the Full and Partial syscalls have handlers.
#pragma once
#include <algorithm>
#include <cstdint>
#include <span>
#include <string_view>

namespace faultline::kernel {

enum class SyscallSupport : std::uint8_t {
  Full,
  Partial,      ///< see its caveat
  Host,         ///< the seccomp filter passes it to the host
  Denied,       ///< EPERM, as for any unprivileged user
  Absent,       ///< ENOSYS, as on an older kernel or in a container, so programs have a fallback
  Unsupported,  ///< ENOSYS, and later violations are inconclusive
};

struct Syscall {
  long number;
  std::string_view name;
  SyscallSupport support;
  std::string_view caveat{};
};

inline std::span<const Syscall> all_syscalls() {
  using enum SyscallSupport;
  static constexpr Syscall table[] = {
#include "kernel/syscalls.inc"
  };
  return table;
}

/// Null if Linux has no such syscall.
inline const Syscall* find_syscall(long number) {
  const auto found = std::ranges::find(all_syscalls(), number, &Syscall::number);
  return found == all_syscalls().end() ? nullptr : &*found;
}

}  // namespace faultline::kernel
