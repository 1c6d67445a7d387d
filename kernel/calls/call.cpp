#include "kernel/calls/call.hpp"

#include <linux/capability.h>

#include <stdexcept>

#include "kernel/core/signals.hpp"
#include "kernel/core/stop_causes.hpp"
#include "kernel/syscalls.hpp"

namespace faultline::kernel {
namespace {

std::vector<Handler> make_table_of_handlers() {
  std::vector<Handler> table;
  for (const auto& [number, handler] : all_handlers()) {
    if (number >= std::ssize(table)) table.resize(number + 1);
    if (table[number]) throw std::logic_error("the call " + name_of_call(number) + " has two handlers");
    table[number] = handler;
  }
  return table;
}

Wait first_wait_of(const Call& call, std::optional<Deadline> deadline) {
  constexpr long failing_after_stop[] = {SYS_epoll_wait, SYS_epoll_pwait, SYS_epoll_pwait2, SYS_rt_sigtimedwait};
  // In Linux too, select and a wait for a lock of a record look their descriptors up again.
  constexpr long looking_up_again[] = {SYS_select, SYS_pselect6, SYS_fcntl};
  Wait wait{.deadline = deadline, .fails_after_stop = std::ranges::contains(failing_after_stop, call.number)};
  if (std::ranges::contains(looking_up_again, call.number)) return wait;
  for (const auto& [descriptor, used] : call.used_descriptions)
    if (!used.expired()) wait.descriptions.emplace(descriptor, used.lock());
  return wait;
}

/// For a call without a handler.
long reject_call(Call& call) {
  const Syscall* const known = find_syscall(call.number);
  if (call.number == SYS_chroot && call.process.credentials.has(CAP_SYS_CHROOT))  // Docker would allow it
    note_absent_syscall(call.kernel, call.process, call.number, "chroot");
  if (known && known->support == SyscallSupport::Denied) return -EPERM;
  if (!known || known->support != SyscallSupport::Absent) return call.lacks();
  if (call.number == SYS_clone3 || call.number == SYS_rseq) return -ENOSYS;  // glibc probes these in every program
  note_absent_syscall(call.kernel, call.process, call.number, std::string(known->name));
  return -ENOSYS;
}

}  // namespace

long Call::dispatch() {
  static const std::vector<Handler> table = make_table_of_handlers();
  try {
    if (thread.wait && thread.wait->then) {
      const std::function<long(Call&)> then = std::move(thread.wait->then);
      thread.wait.reset();
      return then(*this);
    }
    const Handler handler = number >= 0 && number < std::ssize(table) ? table[number] : nullptr;
    return handler ? handler(*this) : reject_call(*this);
  } catch (const Errno& error) {
    return -error.number;
  }
}

long Call::lacks(const std::string& detail, int error) {
  const std::string name = name_of_call(number), form = detail.empty() ? name : name + " " + detail;
  kernel.note_missing(form);
  if (!std::ranges::contains(kernel.setup.accepted_syscalls, name))
    kernel.note_gap(process.name + " made the call " + form + ", which Faultline lacks");
  return -error;
}

long Call::wait(std::function<bool()> is_over, std::optional<Deadline> deadline, long at_deadline) {
  if (!thread.wait) thread.wait = first_wait_of(*this, deadline);
  Wait& state = *thread.wait;
  if (state.deadline && kernel.clocks.is_over(*state.deadline)) return at_deadline;
  state.is_over = std::move(is_over);
  state.is_interrupted = find_interruption(kernel, thread) != 0;
  return state.is_interrupted ? -EINTR : waits;
}

long Call::wait_or_repeat(std::function<bool()> is_over) {
  const long result = wait(std::move(is_over));
  if (result != -EINTR) return result;
  return process.signals->actions[find_interruption(kernel, thread)].flags & SA_RESTART ? repeats : result;
}

long Call::delay(Duration time, std::function<long(Call&)> then) {
  if (time <= Duration::zero()) return then(*this);
  thread.wait = Wait{.deadline = kernel.clocks.after(time), .then = std::move(then)};
  return waits;
}

long Call::wait_for(const std::shared_ptr<Description>& awaited, unsigned events, bool never_waits) {
  if (never_waits || awaited->is_nonblocking()) return -EAGAIN;
  const auto is_ready = [awaited, events] { return awaited->ends_wait(events); };
  const std::optional<Duration> timeout = events & POLLOUT ? awaited->send_timeout : awaited->receive_timeout;
  return timeout ? wait(is_ready, kernel.clocks.after(*timeout), -EAGAIN) : wait_or_repeat(is_ready);
}

void Call::use_signal_mask(Address address) {
  std::optional<SignalSet>& mask = thread.signals->temporary_mask;
  if (address != 0 && !mask) mask = tracee.get<SignalSet>(address) & ~unblockable_signals;
}

std::shared_ptr<Description> Call::description(int descriptor) const {
  if (thread.wait && thread.wait->descriptions.contains(descriptor)) return thread.wait->descriptions.at(descriptor);
  std::shared_ptr<Description> found = process.descriptors.find(descriptor);
  if (!found) throw Errno{EBADF};
  used_descriptions.emplace_back(descriptor, found);
  return found;
}

long Call::add_descriptor(std::shared_ptr<Description> added, int flags) {
  added->flags |= flags & O_NONBLOCK;
  return process.descriptors.add({std::move(added), (flags & O_CLOEXEC) != 0});
}

}  // namespace faultline::kernel
