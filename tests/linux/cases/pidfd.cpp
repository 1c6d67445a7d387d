// Process descriptors, and the memory of other processes.
#include <fcntl.h>
#include <sched.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include "tests/linux/cases/children.hpp"

namespace {

using namespace linux_cases;

long wait_by_pidfd(long pidfd, siginfo_t& info, int options = 0) {
  constexpr int p_pidfd = 3;
  return syscall(SYS_waitid, p_pidfd, pidfd, &info, WEXITED | options, nullptr);
}

}  // namespace

COMPARED(pidfd_lifetime) {
  const int child = fork_child(pause);
  SHOW(syscall(SYS_pidfd_open, -1, 0));
  SHOW(syscall(SYS_pidfd_open, child, 1));
  const int pidfd = static_cast<int>(SHOW(syscall(SYS_pidfd_open, child, 0)));
  SHOW(fcntl(pidfd, F_GETFD));
  const int epoll = epoll_create1(0);
  epoll_event event{EPOLLIN | EPOLLET, {}};
  SHOW(epoll_ctl(epoll, EPOLL_CTL_ADD, pidfd, &event));
  SHOW(epoll_wait(epoll, &event, 1, 0));
  siginfo_t info{};
  SHOW(wait_by_pidfd(pidfd, info, WNOHANG));
  SHOW(wait_by_pidfd(syscall(SYS_pidfd_open, child, O_NONBLOCK), info));
  SHOW(wait_by_pidfd(syscall(SYS_pidfd_open, getpid(), 0), info));
  SHOW(wait_by_pidfd(0, info));
  SHOW(syscall(SYS_pidfd_send_signal, 0, SIGTERM, nullptr, 0));
  SHOW(syscall(SYS_pidfd_send_signal, open("/proc/self", O_RDONLY), 0, nullptr, 0));
  SHOW(syscall(SYS_pidfd_send_signal, pidfd, SIGKILL, nullptr, 0));
  SHOW(epoll_wait(epoll, &event, 1, -1));
  SHOW(wait_by_pidfd(pidfd, info));
  SHOW(info.si_pid == child ? info.si_status : 0);
  SHOW(syscall(SYS_pidfd_send_signal, pidfd, 0, nullptr, 0));
}

COMPARED(pidfd_from_clone) {
  int pidfd = -1;
  if (syscall(SYS_clone, CLONE_PIDFD | SIGCHLD, 0, &pidfd, 0, 0) == 0) _exit(fcntl(3, F_GETFD) < 0 ? 7 : 8);
  SHOW(pidfd);
  siginfo_t info{};
  SHOW(wait_by_pidfd(pidfd, info));
  SHOW(info.si_status);
  SHOW(syscall(SYS_clone, CLONE_PIDFD | CLONE_PARENT_SETTID, 0, &pidfd, 0, 0));
}

// Container runtimes forbid pidfd_getfd on the host.
SIMULATED(pidfd_getfd) {
  const int child = fork_child(pause);
  const long pidfd = syscall(SYS_pidfd_open, child, 0);
  const bool rejects_closed = syscall(SYS_pidfd_getfd, pidfd, pidfd, 0) < 0 && errno == EBADF;
  const int copy = static_cast<int>(syscall(SYS_pidfd_getfd, pidfd, 1, 0));
  dprintf(copy, "%d %d\n", rejects_closed, fcntl(copy, F_GETFD));
  kill(child, SIGKILL);
}

COMPARED(process_vm) {
  constexpr std::size_t page = 4096;
  auto* const memory =
      static_cast<char*>(mmap(nullptr, 2 * page, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0));
  mprotect(memory + page, page, PROT_NONE);
  const int child = fork_child(pause);
  char text[] = "abcdef", copy[8] = {};
  const iovec source{text, 6}, target{copy, 6}, edge{memory + page - 4, 6}, outside{memory + page, 6};
  const iovec halves[] = {{memory + 3, 3}, {memory, 3}}, whole{memory, 6};
  SHOW(process_vm_writev(child, &source, 1, halves, 2, 0));
  SHOW(process_vm_readv(child, &target, 1, &whole, 1, 0));
  std::printf("child %s, parent %s\n", copy, memory);
  SHOW(process_vm_readv(child, &target, 1, &edge, 1, 0));
  SHOW(process_vm_writev(child, &source, 1, &outside, 1, 0));
  SHOW(process_vm_readv(child, &target, 1, &whole, 1, 1));
  kill(child, SIGKILL);
  siginfo_t info{};
  SHOW(waitid(P_PID, child, &info, WEXITED | WNOWAIT));
  SHOW(process_vm_readv(child, &target, 1, &whole, 1, 0));
}
