#include "kernel/core/fast_syscalls.hpp"

#include <linux/futex.h>
#include <sys/syscall.h>

#include "kernel/calls/memory.hpp"
#include "kernel/calls/timers.hpp"
#include "kernel/core/epoll.hpp"
#include "kernel/core/futexes.hpp"
#include "kernel/net/socket.hpp"
#include "kernel/ptrace/syscall_patch.hpp"
#include "kernel/ptrace/tracer.hpp"
#include "kernel/vdso/layout.hpp"

namespace faultline::kernel {
namespace {

constexpr int stops_before_patch = 16;  // a patch costs about as much

bool is_idle_epoll(const Process& process, int descriptor) {
  const auto* const epoll = dynamic_cast<const Epoll*>(process.descriptors.find(descriptor).get());
  return epoll && epoll->events() == 0;
}

bool is_drained_socket(const Process& process, int descriptor) {
  const auto* const socket = dynamic_cast<const Socket*>(process.descriptors.find(descriptor).get());
  return socket && socket->is_nonblocking() && socket->type == SOCK_STREAM && !socket->is_listening() &&
         socket->unread() == 0 && !socket->ends_wait(POLLIN);
}

bool may_have_prepared_result(const Process& process, long number, const Arguments& args) {
  switch (number) {
    case SYS_gettid:
    case SYS_getpid:
      return true;
    case SYS_clock_gettime:
      return is_cpu_clock(static_cast<int>(args[0]));
    case SYS_futex:
      return static_cast<int>(args[1]) == FUTEX_WAKE_PRIVATE;
    case SYS_epoll_wait:
    case SYS_epoll_pwait:
      return static_cast<int>(args[3]) == 0;
    case SYS_read:
      return is_drained_socket(process, static_cast<int>(args[0]));
    default:
      return false;
  }
}

}  // namespace

void FastSyscalls::prepare(const Thread& thread, std::int64_t calls_before_switch, bool (*runs_first)(const Thread&)) {
  PreparedResults& prepared = kernel_.tracer->prepared_results();
  const Process& process = thread.process;
  const AddressSpace* const memory = &memory_of(thread.process);
  prepared.calls_before_switch = calls_before_switch;
  prepared.answered = 0;
  waiters_.clear();
  for (const Thread& other : kernel_.threads) {
    if (!other.futex || !other.futex->is_private || other.process.memory.get() != memory) continue;
    if (waiters_.size() == PreparedResults::most_waiters) return;  // all syscalls of this turn stop
    prepared.waiters[waiters_.size()] = other.futex->address | (runs_first(other) ? PreparedResults::needs_stop : 0);
    waiters_.push_back(other.futex->address);
  }
  prepared.waiter_count = std::ssize(waiters_);
  prepared.tid = thread.id;
  prepared.pid = process.id;
  prepared.thread_cpu_time = thread.cpu_time.count();
  prepared.process_cpu_time = process.cpu_time.count();
  constexpr std::int64_t none = PreparedResults::no_descriptor;
  prepared.idle_epoll = is_idle_epoll(process, thread.last_polled) ? thread.last_polled : none;
  prepared.drained_socket = is_drained_socket(process, thread.last_read) ? thread.last_read : none;
}

FastSyscalls::Outcome FastSyscalls::finish(const Thread& thread) {
  PreparedResults& prepared = kernel_.tracer->prepared_results();
  prepared.tid = 0;
  for (std::size_t i = 0; i < waiters_.size(); ++i)
    if ((prepared.waiters[i] & PreparedResults::woken) != 0) wake_futex(kernel_, thread, waiters_[i], true, 1);
  return {std::clamp<std::int64_t>(prepared.answered, 0, SharedLayout::clock_reads_in_turn),
          prepared.calls_before_switch < 0};
}

void FastSyscalls::learn(Thread& thread) {
  const auto number = static_cast<long>(thread.tracee.registers.orig_rax);
  const Arguments args = thread.tracee.arguments();
  if (number == SYS_read) thread.last_read = static_cast<int>(args[0]);
  if (!may_have_prepared_result(thread.process, number, args)) return;
  if (number == SYS_epoll_wait || number == SYS_epoll_pwait) thread.last_polled = static_cast<int>(args[0]);
  const Address end = thread.tracee.registers.rip;
  int& stops = memory_of(thread.process).stops_by_site[end];
  const auto is_inside_site = [&](const Thread& other) {
    return other.tracee.registers.rip < end && other.tracee.registers.rip > end - size_of_syscall_site;
  };
  if (stops == stops_before_patch || std::ranges::any_of(kernel_.threads, is_inside_site)) return;
  if (++stops == stops_before_patch) patch_syscall_site(thread.tracee);
}

}  // namespace faultline::kernel
