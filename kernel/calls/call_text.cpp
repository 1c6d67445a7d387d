// call_text.cpp: system calls as text, for gaps and for the records of calls.
#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <cstring>

#include "kernel/calls/call.hpp"
#include "kernel/syscalls.hpp"

namespace faultline::kernel {
namespace {

/// The arguments of calls, one letter for each: an integer, a long one, hexadecimal, a path, or bytes whose size
/// follows.
struct CallForm {
  std::string_view letters;
  std::string_view names;
};
constexpr auto call_forms = std::to_array<CallForm>({
    {"", " getpid getppid gettid getuid geteuid getgid getegid getpgrp setsid fork vfork pause sched_yield sync "},
    {"i", " close dup exit exit_group fsync fdatasync fchdir epoll_create1 alarm getpgid getsid "},
    {"ii", " dup2 kill tkill listen shutdown setpgid flock eventfd2 timerfd_create "},
    {"iii", " socket tgkill dup3 "},
    {"ix", " fstat fstatfs clock_gettime clock_getres "},
    {"il", " ftruncate "},
    {"ili", " lseek "},
    {"iix", " fcntl "},
    {"iiix", " epoll_ctl "},
    {"ixx", " ioctl accept getsockname getpeername rt_sigaction rt_sigprocmask sendmsg recvmsg wait4 "},
    {"ixl", " read readv writev getdents64 connect bind recvfrom "},
    {"ixll", " pread64 "},
    {"ixii", " epoll_wait epoll_pwait "},
    {"ibl", " write sendto "},
    {"ibll", " pwrite64 "},
    {"xx", " nanosleep pipe2 munmap "},
    {"xii", " poll "},
    {"xiix", " futex "},
    {"xlxxil", " mmap "},
    {"p", " chdir rmdir unlink "},
    {"px", " open creat stat lstat access mkdir chmod truncate statfs readlink execve "},
    {"pp", " rename link symlink "},
    {"ipx", " openat newfstatat statx mkdirat unlinkat faccessat faccessat2 readlinkat fchmodat utimensat execveat "},
    {"ipip", " renameat renameat2 linkat "},
});

std::string hexadecimal_argument(std::uint64_t value) { return value == 0 ? "0" : fmt::format("{:#x}", value); }

std::string quoted_argument(std::string_view bytes) {
  std::string text = "\"";
  for (const char c : bytes) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '\n') text += "\\n";
    else if (c == '"' || c == '\\') text += {'\\', c};
    else if (byte < ' ' || byte > '~') text += fmt::format("\\x{:02x}", byte);
    else text += c;
  }
  return text + '"';
}

std::string text_of_argument(const Call& call, std::size_t index, char letter) {
  constexpr std::uint64_t most_bytes = 48;
  const std::uint64_t value = call.args[index];
  if (letter == 'i') return std::to_string(call.integer(index));
  if (letter == 'l') return std::to_string(static_cast<long>(value));
  if (letter == 'x') return hexadecimal_argument(value);
  try {
    if (letter == 'p') return quoted_argument(call.tracee.read_text(value));
    const std::uint64_t size = call.args[index + 1];
    return quoted_argument(call.tracee.read(value, std::min(size, most_bytes))) + (size > most_bytes ? "..." : "");
  } catch (const Errno&) {
    return hexadecimal_argument(value);
  }
}

}  // namespace

std::string name_of_call(long number) {
  const Syscall* const known = find_syscall(number);
  return known ? std::string(known->name) : std::to_string(number);
}

// Registers that a call does not use may hold anything, so a call without a form shows only its first argument.
std::string text_of_call(const Call& call) {
  const std::string name = name_of_call(call.number);
  const std::string word = " " + name + " ";
  const auto* const form =
      std::ranges::find_if(call_forms, [&](const CallForm& one) { return one.names.contains(word); });
  if (form == call_forms.end()) return name + "(" + hexadecimal_argument(call.args[0]) + ", ...)";
  std::string text = name + "(";
  for (std::size_t i = 0; i < form->letters.size(); ++i)
    text += (i == 0 ? "" : ", ") + text_of_argument(call, i, form->letters[i]);
  return text + ")";
}

std::string text_of_result(long result) {
  if (result == Call::repeats) return "to be repeated after a signal";
  const char* const error = result < 0 && result > -4096 ? strerrorname_np(static_cast<int>(-result)) : nullptr;
  if (error) return std::string("-") + error;
  return result > UINT32_MAX ? hexadecimal_argument(result) : std::to_string(result);
}

}  // namespace faultline::kernel
