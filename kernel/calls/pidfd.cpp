// pidfd.cpp: pidfd_open and pidfd_getfd. pidfd_send_signal is in signal.cpp.
#include "kernel/core/pidfd.hpp"

#include "kernel/calls/call.hpp"

namespace faultline::kernel {
namespace {

long sys_pidfd_open(Call& call) {
  const int pid = call.integer(0), flags = call.integer(1);
  if (pid <= 0 || (flags & ~O_NONBLOCK) != 0) return -EINVAL;
  if (!find_process_or_init(call.kernel, pid)) return call.kernel.find_thread(pid) ? -EINVAL : -ESRCH;
  return call.add_descriptor(std::make_shared<Pidfd>(call.kernel, pid), flags | O_CLOEXEC);
}

long sys_pidfd_getfd(Call& call) {
  if (call.integer(2) != 0) return -EINVAL;
  const auto pidfd = call.description_as<Pidfd>(call.integer(0), EBADF);
  if (pidfd->has_exited()) return -ESRCH;
  const auto description = pidfd->process()->descriptors.find(call.integer(1));
  return description ? call.add_descriptor(description, O_CLOEXEC) : -EBADF;
}

}  // namespace

Handlers pidfd_calls() { return {{SYS_pidfd_open, sys_pidfd_open}, {SYS_pidfd_getfd, sys_pidfd_getfd}}; }

}  // namespace faultline::kernel
