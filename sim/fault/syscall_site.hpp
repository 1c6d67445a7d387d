// syscall_site.hpp: the syscalls at which a fault can be injected, and the errors that Linux can return there.
//
// A trigger sees a syscall as its name and its object, such as "fsync /data/wal" or "accept4 port 2379".
#pragma once
#include <functional>
#include <span>
#include <vector>

#include "sim/fault/fault.hpp"

namespace faultline {

enum class SyscallClass : std::uint8_t {
  // These change the disk.
  Sync,
  Write,
  Create,
  Link,
  Resize,
  Unlink,
  // These only read it.
  Open,
  Read,
  Lookup,
  Map,
  // TCP
  Socket,
  Accept,
  Connect,
  Receive,
  Send,
};
constexpr bool changes_disk(SyscallClass kind) { return kind <= SyscallClass::Unlink; }
constexpr bool is_tcp_transfer(SyscallClass kind) { return kind >= SyscallClass::Receive; }

/// A syscall may be in several classes, as `write` is for a file and for a socket.
std::vector<std::string_view> syscalls_of(SyscallClass);
/// Such as "EIO", the likeliest first.
std::vector<std::string_view> errors_of(SyscallClass);
/// The classes of all syscalls that a pattern can match.
std::vector<SyscallClass> classes_matching(std::string_view pattern);

/// "*" matches any characters. A pattern without a space matches the name alone, and an empty one every syscall.
bool matches_syscall(std::string_view pattern, std::string_view text);
/// Replaces each word of the path that contains a digit by "*", so that the segments of a log are alike.
std::string pattern_of_syscall(std::string_view text);

/// A thread is about to make a syscall. The references are valid only during the notification.
struct SyscallEvent {
  SyscallClass kind{};
  std::string text{};
  int tid = 0;
  bool can_be_short = false;
  bool is_of_child = false;                ///< the process is not the first one of its command
  std::function<std::uint64_t()> place{};  ///< a hash of the call stack, which costs a few reads of memory
  /// If not empty, the thread's previous syscall has ended with this error of a DiskFault, and only `tid` is set.
  std::string_view disk_error{};

  Time at{};
  ProcessId process{};
  bool is_at_leader = false;
  std::span<const std::string> recent{};  ///< the machine's syscalls in the millisecond of `at`, including this one

  /// Which match of the pattern this syscall is, if they count from the start of that millisecond.
  std::uint64_t nth_match(std::string_view pattern) const;
};

/// A fault at the nth match of the pattern, counted from the start of the millisecond of `at`.
Fault fault_at_syscall(CompiledOnce<AnyFault>, ProcessId, std::string pattern, Time at, std::uint64_t nth);

}  // namespace faultline
