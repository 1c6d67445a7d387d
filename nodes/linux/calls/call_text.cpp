// call_text.cpp: system calls as text, for gaps and for the records of calls.
#include <algorithm>
#include <cstring>
#include <sstream>

#include "nodes/linux/calls/call.hpp"

namespace faultline::nodes::os {
namespace {

// The names in the order of their numbers. x86-64 has no calls between these two ranges.
constexpr std::string_view calls_from_0 =
    "read write open close stat fstat lstat poll lseek mmap mprotect munmap brk rt_sigaction rt_sigprocmask "
    "rt_sigreturn ioctl pread64 pwrite64 readv writev access pipe select sched_yield mremap msync mincore madvise "
    "shmget shmat shmctl dup dup2 pause nanosleep getitimer alarm setitimer getpid sendfile socket connect accept "
    "sendto recvfrom sendmsg recvmsg shutdown bind listen getsockname getpeername socketpair setsockopt getsockopt "
    "clone fork vfork execve exit wait4 kill uname semget semop semctl shmdt msgget msgsnd msgrcv msgctl fcntl flock "
    "fsync fdatasync truncate ftruncate getdents getcwd chdir fchdir rename mkdir rmdir creat link unlink symlink "
    "readlink chmod fchmod chown fchown lchown umask gettimeofday getrlimit getrusage sysinfo times ptrace getuid "
    "syslog getgid setuid setgid geteuid getegid setpgid getppid getpgrp setsid setreuid setregid getgroups setgroups "
    "setresuid getresuid setresgid getresgid getpgid setfsuid setfsgid getsid capget capset rt_sigpending "
    "rt_sigtimedwait rt_sigqueueinfo rt_sigsuspend sigaltstack utime mknod uselib personality ustat statfs fstatfs "
    "sysfs getpriority setpriority sched_setparam sched_getparam sched_setscheduler sched_getscheduler "
    "sched_get_priority_max sched_get_priority_min sched_rr_get_interval mlock munlock mlockall munlockall vhangup "
    "modify_ldt pivot_root _sysctl prctl arch_prctl adjtimex setrlimit chroot sync acct settimeofday mount umount2 "
    "swapon swapoff reboot sethostname setdomainname iopl ioperm create_module init_module delete_module "
    "get_kernel_syms query_module quotactl nfsservctl getpmsg putpmsg afs_syscall tuxcall security gettid readahead "
    "setxattr lsetxattr fsetxattr getxattr lgetxattr fgetxattr listxattr llistxattr flistxattr removexattr "
    "lremovexattr fremovexattr tkill time futex sched_setaffinity sched_getaffinity set_thread_area io_setup "
    "io_destroy io_getevents io_submit io_cancel get_thread_area lookup_dcookie epoll_create epoll_ctl_old "
    "epoll_wait_old remap_file_pages getdents64 set_tid_address restart_syscall semtimedop fadvise64 timer_create "
    "timer_settime timer_gettime timer_getoverrun timer_delete clock_settime clock_gettime clock_getres "
    "clock_nanosleep exit_group epoll_wait epoll_ctl tgkill utimes vserver mbind set_mempolicy get_mempolicy mq_open "
    "mq_unlink mq_timedsend mq_timedreceive mq_notify mq_getsetattr kexec_load waitid add_key request_key keyctl "
    "ioprio_set ioprio_get inotify_init inotify_add_watch inotify_rm_watch migrate_pages openat mkdirat mknodat "
    "fchownat futimesat newfstatat unlinkat renameat linkat symlinkat readlinkat fchmodat faccessat pselect6 ppoll "
    "unshare set_robust_list get_robust_list splice tee sync_file_range vmsplice move_pages utimensat epoll_pwait "
    "signalfd timerfd_create eventfd fallocate timerfd_settime timerfd_gettime accept4 signalfd4 eventfd2 "
    "epoll_create1 dup3 pipe2 inotify_init1 preadv pwritev rt_tgsigqueueinfo perf_event_open recvmmsg fanotify_init "
    "fanotify_mark prlimit64 name_to_handle_at open_by_handle_at clock_adjtime syncfs sendmmsg setns getcpu "
    "process_vm_readv process_vm_writev kcmp finit_module sched_setattr sched_getattr renameat2 seccomp getrandom "
    "memfd_create kexec_file_load bpf execveat userfaultfd membarrier mlock2 copy_file_range preadv2 pwritev2 "
    "pkey_mprotect pkey_alloc pkey_free statx io_pgetevents rseq ";
constexpr std::string_view calls_from_424 =
    "pidfd_send_signal io_uring_setup io_uring_enter io_uring_register open_tree move_mount fsopen fsconfig fsmount "
    "fspick pidfd_open clone3 close_range openat2 pidfd_getfd faccessat2 process_madvise epoll_pwait2 mount_setattr "
    "quotactl_fd landlock_create_ruleset landlock_add_rule landlock_restrict_self memfd_secret process_mrelease "
    "futex_waitv set_mempolicy_home_node cachestat fchmodat2 map_shadow_stack futex_wake futex_wait futex_requeue "
    "statmount listmount lsm_get_self_attr lsm_set_self_attr lsm_list_modules mseal setxattrat getxattrat listxattrat "
    "removexattrat open_tree_attr file_getattr file_setattr ";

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

std::string hexadecimal_argument(std::uint64_t value) {
  std::ostringstream text;
  text << std::showbase << std::hex << value;
  return text.str();
}

std::string quoted_argument(std::string_view bytes) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string text = "\"";
  for (const char c : bytes) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '\n') text += "\\n";
    else if (c == '"' || c == '\\') text += {'\\', c};
    else if (byte < ' ' || byte > '~') text += {'\\', 'x', digits[byte / 16], digits[byte % 16]};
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

std::vector<std::string> list_names_of_calls() {
  std::vector<std::string> names;
  const auto add = [&](std::string_view list) {
    std::istringstream words{std::string(list)};
    for (std::string name; words >> name;) names.push_back(name);
  };
  add(calls_from_0);
  names.resize(424);
  add(calls_from_424);
  return names;
}

}  // namespace

std::string name_of_call(long number) {
  static const std::vector<std::string> names = list_names_of_calls();
  return number >= 0 && number < std::ssize(names) && !names[number].empty() ? names[number] : std::to_string(number);
}

// Registers that a call does not use may hold anything, so a call without a form shows only its first argument.
std::string text_of_call(const Call& call) {
  const std::string name = name_of_call(call.number);
  const std::string word = " " + name + " ";
  const auto* const form = std::ranges::find_if(
      call_forms, [&](const CallForm& one) { return one.names.find(word) != std::string_view::npos; });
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

}  // namespace faultline::nodes::os
