#include "sim/fault/syscall_site.hpp"

#include <algorithm>
#include <array>

namespace faultline {
namespace {

struct SyscallClassRow {
  std::string_view syscalls, errors;
};

/// By SyscallClass. An error must leave no other trace, which excludes ECONNRESET. Disk I/O is never interrupted by a
/// signal, and close() fails only on network file systems.
constexpr std::array<SyscallClassRow, static_cast<std::size_t>(SyscallClass::Send) + 1> syscall_classes{{
    {"fsync fdatasync msync", "EIO ENOSPC"},
    {"write writev pwrite64 pwritev pwritev2", "ENOSPC EIO EDQUOT"},
    {"open openat creat", "ENOSPC EMFILE EIO"},
    {"rename renameat renameat2 link linkat mkdir mkdirat", "ENOSPC EIO"},
    {"ftruncate fallocate", "ENOSPC EIO"},
    {"unlink unlinkat rmdir", "EIO"},
    {"open openat", "EMFILE EIO ENOMEM"},
    {"read readv pread64 preadv preadv2 getdents64", "EIO"},
    {"stat lstat newfstatat statx access", "EIO"},
    {"mmap", "ENOMEM"},
    {"socket", "EMFILE ENOBUFS"},
    {"accept accept4", "EMFILE ECONNABORTED ENOBUFS"},
    {"connect", "EADDRNOTAVAIL ENETUNREACH"},
    {"read recvfrom", ""},
    {"write sendto", ""},
}};

std::vector<std::string_view> split_at_spaces(std::string_view text) {
  std::vector<std::string_view> words;
  while (!text.empty()) {
    words.push_back(text.substr(0, text.find(' ')));
    text.remove_prefix(std::min(text.size(), words.back().size() + 1));
  }
  return words;
}

/// After a mismatch only the latest "*" needs to take more, so the time is at most quadratic.
bool matches_wildcards(std::string_view pattern, std::string_view text) {
  std::size_t p = 0, star = std::string_view::npos, end_of_star = 0;
  for (std::size_t t = 0; t < text.size();) {
    if (p < pattern.size() && pattern[p] == '*') {
      star = p++;
      end_of_star = t;
    } else if (p < pattern.size() && pattern[p] == text[t]) {
      ++p;
      ++t;
    } else if (star != std::string_view::npos) {
      p = star + 1;
      t = ++end_of_star;
    } else {
      return false;
    }
  }
  return pattern.find_first_not_of('*', p) == std::string_view::npos;
}

std::string_view name_in_syscall_text(std::string_view text) { return text.substr(0, text.find(' ')); }

}  // namespace

std::vector<std::string_view> syscalls_of(SyscallClass kind) {
  return split_at_spaces(syscall_classes.at(static_cast<std::size_t>(kind)).syscalls);
}

std::vector<std::string_view> errors_of(SyscallClass kind) {
  return split_at_spaces(syscall_classes.at(static_cast<std::size_t>(kind)).errors);
}

std::vector<SyscallClass> classes_matching(std::string_view pattern) {
  const auto matches = [&](std::string_view name) { return matches_syscall(name_in_syscall_text(pattern), name); };
  std::vector<SyscallClass> kinds;
  for (std::size_t i = 0; i < syscall_classes.size(); ++i)
    if (const auto kind = static_cast<SyscallClass>(i); std::ranges::any_of(syscalls_of(kind), matches))
      kinds.push_back(kind);
  return kinds;
}

bool matches_syscall(std::string_view pattern, std::string_view text) {
  const bool has_object = pattern.contains(' ');
  return pattern.empty() || matches_wildcards(pattern, has_object ? text : name_in_syscall_text(text));
}

std::string pattern_of_syscall(std::string_view text) {
  constexpr std::string_view separators = "/.-_ ";
  std::string pattern(text.substr(0, text.find('/')));
  for (text.remove_prefix(pattern.size()); !text.empty();) {
    const std::string_view word = text.substr(0, std::max<std::size_t>(text.find_first_of(separators), 1));
    const auto is_variable = [](char c) { return (c >= '0' && c <= '9') || c < ' ' || c > '~'; };
    pattern += std::ranges::any_of(word, is_variable) ? "*" : word;
    text.remove_prefix(word.size());
  }
  return pattern;
}

std::uint64_t SyscallEvent::nth_match(std::string_view pattern) const {
  return static_cast<std::uint64_t>(
      std::ranges::count_if(recent, [&](const std::string& each) { return matches_syscall(pattern, each); }));
}

Fault fault_at_syscall(CompiledOnce<AnyFault> what, ProcessId process, std::string pattern, Time at,
                       std::uint64_t nth) {
  Fault fault{std::chrono::floor<std::chrono::milliseconds>(at), {}, std::move(what)};
  fault.when = {
      .event = TriggerEvent::Syscall, .process = std::vector{process}, .nth = nth, .text = std::move(pattern)};
  return fault;
}

}  // namespace faultline
