// futex.cpp: how threads wait for each other.
#include <linux/futex.h>

#include "kernel/calls/call.hpp"
#include "kernel/core/futexes.hpp"

namespace faultline::kernel {
namespace {

bool is_private_futex(const Call& call) { return (call.args[1] & FUTEX_PRIVATE_FLAG) != 0; }

Address futex_address(const Call& call, std::size_t index) {
  if (call.args[index] % sizeof(int) != 0) throw Errno{EINVAL};
  return call.args[index];
}

std::uint32_t futex_bits(const Call& call) {
  if (call.integer(5) == 0) throw Errno{EINVAL};
  return call.integer(5);
}

std::optional<Deadline> futex_deadline(const Call& call, bool is_relative) {
  if (call.args[3] == 0) return std::nullopt;
  const Duration time = to_duration(call.tracee.get<timespec>(call.args[3]));
  if (is_relative) return call.kernel.clocks.after(time);
  return call.kernel.clocks.when_shows(call.args[1] & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC, time);
}

long wait_at_futex(Call& call, std::uint32_t bits, bool is_relative) {
  std::optional<FutexWait>& place = call.thread.futex;
  std::optional<Deadline> deadline;
  if (!call.has_waited()) {
    deadline = futex_deadline(call, is_relative);
    const Address address = futex_address(call, 0);
    if (call.tracee.get<int>(address) != call.integer(2)) return -EAGAIN;
    place = FutexWait{address, is_private_futex(call), bits, ++call.kernel.last_ticket};
  }
  const auto is_woken = [&place] { return !place; };
  if (is_woken()) return 0;
  const long result = call.args[3] != 0 ? call.wait(is_woken, deadline, -ETIMEDOUT) : call.wait_or_repeat(is_woken);
  if (result != Call::waits) place.reset();
  return result;
}

long wake_at_futex(Call& call, std::size_t address, std::size_t most, std::uint32_t bits = FUTEX_BITSET_MATCH_ANY) {
  return wake_futex(call.kernel, call.thread, futex_address(call, address), is_private_futex(call), call.integer(most),
                    bits);
}

long requeue_futex(Call& call, bool compares) {
  const Address from = futex_address(call, 0), to = futex_address(call, 4);
  const long woken = call.integer(2), moved = call.integer(3);
  if (woken < 0 || moved < 0) return -EINVAL;
  if (compares && call.tracee.get<int>(from) != call.integer(5)) return -EAGAIN;
  long count = 0;
  for (Thread* waiter : futex_waiters(call.kernel, call.thread, from, is_private_futex(call))) {
    if (count == woken + moved) break;
    // Another process may not have the second word at that address. A futex may always wake in vain.
    if (++count <= woken || &waiter->process != &call.process) waiter->futex.reset();
    else waiter->futex = FutexWait{to, waiter->futex->is_private, waiter->futex->bits, ++call.kernel.last_ticket};
  }
  return count;
}

long change_and_wake_futexes(Call& call) {
  const auto code = static_cast<std::uint32_t>(call.integer(5));
  const auto twelve_bits = [code](int lowest) { return static_cast<int>(code << (20 - lowest)) >> 20; };
  const std::uint32_t operation = code >> 28 & 7, comparison = code >> 24 & 15;
  const std::uint32_t operand = code >> 28 & FUTEX_OP_OPARG_SHIFT ? 1U << (twelve_bits(12) & 31) : twelve_bits(12);
  const int limit = twelve_bits(0);
  futex_address(call, 0);
  const int old = call.tracee.get<int>(futex_address(call, 4));
  // In the order of FUTEX_OP_SET and so on, and of FUTEX_OP_CMP_EQ and so on.
  const std::array<std::uint32_t, 5> values{operand, old + operand, old | operand, old & ~operand, old ^ operand};
  const std::array<bool, 6> holds{old == limit, old != limit, (old < limit), old <= limit, (old > limit), old >= limit};
  if (operation >= values.size()) return -ENOSYS;
  call.tracee.put(call.args[4], values[operation]);
  if (comparison >= holds.size()) return -ENOSYS;
  const long woken = wake_at_futex(call, 0, 2);
  return woken + (holds[comparison] ? wake_at_futex(call, 4, 3) : 0);
}

long use_futex(Call& call) {
  const int command = call.integer(1) & FUTEX_CMD_MASK;
  if ((call.args[1] & FUTEX_CLOCK_REALTIME) && command <= FUTEX_WAKE_OP) return -ENOSYS;
  switch (command) {
    case FUTEX_WAIT:
      return wait_at_futex(call, FUTEX_BITSET_MATCH_ANY, true);
    case FUTEX_WAIT_BITSET:
      return wait_at_futex(call, futex_bits(call), false);
    case FUTEX_WAKE:
      return wake_at_futex(call, 0, 2);
    case FUTEX_WAKE_BITSET:
      return wake_at_futex(call, 0, 2, futex_bits(call));
    case FUTEX_REQUEUE:
      return requeue_futex(call, false);
    case FUTEX_CMP_REQUEUE:
      return requeue_futex(call, true);
    case FUTEX_WAKE_OP:
      return change_and_wake_futexes(call);
    case FUTEX_LOCK_PI:
    case FUTEX_LOCK_PI2:
    case FUTEX_TRYLOCK_PI:
    case FUTEX_UNLOCK_PI:
    case FUTEX_WAIT_REQUEUE_PI:
    case FUTEX_CMP_REQUEUE_PI:
      return call.lacks("with inheritance of priorities");
    default:
      return -ENOSYS;
  }
}

long set_robust_futexes(Call& call) {
  if (call.args[1] != sizeof(robust_list_head)) return -EINVAL;
  call.thread.robust_list = call.args[0];
  return 0;
}

long get_robust_futexes(Call& call) {
  const Thread* const thread = call.integer(0) == 0 ? &call.thread : call.kernel.find_thread(call.integer(0));
  if (!thread) return -ESRCH;
  call.tracee.put(call.args[2], sizeof(robust_list_head));
  call.tracee.put(call.args[1], thread->robust_list);
  return 0;
}

}  // namespace

Handlers futex_calls() {
  return {{SYS_futex, use_futex}, {SYS_set_robust_list, set_robust_futexes}, {SYS_get_robust_list, get_robust_futexes}};
}

}  // namespace faultline::kernel
