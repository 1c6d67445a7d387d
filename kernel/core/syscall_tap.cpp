#include "kernel/core/syscall_tap.hpp"

#include <cstring>

#include "kernel/calls/paths.hpp"
#include "kernel/core/scheduler.hpp"
#include "kernel/core/signals.hpp"
#include "kernel/core/stop_causes.hpp"
#include "kernel/net/socket.hpp"

namespace faultline::kernel {
namespace {

/// 0 for an empty name. Any other must be among errors_of() a class.
int errno_named(const std::string& name) {
  for (int number = 1; number <= EHWPOISON; ++number)
    if (const char* const known = strerrorname_np(number); known && name == known) return number;
  return 0;
}

/// It is the same with another environment, and in all threads of a pool, whose stacks begin at a page boundary.
Address position_on_stack(const Tracee& tracee) {
  constexpr Address largest_main_stack = 8 << 20, page = 4096;
  const Address depth = tracee.stack_at_exec - tracee.registers.rsp;
  return depth < largest_main_stack ? depth : tracee.registers.rsp % page;
}

bool is_possible_at(const SyscallSite& site, const SyscallFault& fault) {
  return (!fault.is_short || site.short_count > 0) &&
         (fault.error.empty() || std::ranges::contains(errors_of(site.kind), fault.error));
}

}  // namespace

long SyscallTap::dispatch(Call& call) {
  auto site = watch && commands_.contains(call.process.command) ? site_of_syscall(call) : std::nullopt;
  if (!site) return call.dispatch();
  if (const auto failing = failing_writes_.find(call.process.id);
      failing != failing_writes_.end() && site->kind == SyscallClass::Write && site->object == failing->second.path) {
    note_injected_error(kernel_, call.process, StopCause::InjectedError);
    return -failing_writes_.extract(failing).mapped().error;
  }
  SyscallEvent event{.kind = site->kind,
                     .text = name_of_call(call.number) + " " + site->object,
                     .tid = call.thread.id,
                     .can_be_short = site->short_count > 0,
                     .is_of_child = !call.process.is_first,
                     .place = [&call] { return place_of_call(call.tracee, position_on_stack(call.tracee)); }};
  if (!watch(event)) return call.dispatch();
  const int id = call.thread.id;
  held_.insert_or_assign(id, Held{std::move(*site)});
  kernel_.scheduler->stop_at(EventKind::Syscall, std::move(event.text));
  call.thread.wait = Wait{.is_over = [this, id] { return held_.at(id).is_released; },
                          .then = [this, id](Call& again) { return resume(again, held_.extract(id).mapped()); }};
  return Call::waits;
}

bool SyscallTap::disturb(const SyscallFault& fault, Duration delay) {
  for (auto& [_, held] : held_) {
    if (held.is_released || held.fault || !is_possible_at(held.site, fault)) continue;
    held.fault = fault;
    held.delay = delay;
    return true;
  }
  return false;
}

void SyscallTap::release() {
  for (auto& [_, held] : held_) held.is_released = true;
}

long SyscallTap::resume(Call& call, const Held& held) {
  if (!held.fault || held.fault->is_delay()) return call.delay(held.delay, &Call::dispatch);
  const int error = errno_named(held.fault->error);
  if (held.fault->kills || (!held.fault->is_short && !is_tcp_transfer(held.site.kind)))
    note_injected_error(kernel_, call.process, StopCause::InjectedError);
  if (held.fault->kills) {
    kernel_.send_signal(call.process, kernel_signal(SIGKILL));
    return -EINTR;
  }
  if (!held.fault->is_short) return held.site.kind == SyscallClass::Sync ? fail_sync(call, error) : -error;
  if (error != 0) failing_writes_[call.process.id] = {held.site.object, error};
  if (auto* socket = dynamic_cast<Socket*>(call.process.descriptors.find(call.integer(0)).get())) socket->add_edge();
  call.args[2] = held.site.short_count;
  return call.dispatch();
}

long SyscallTap::fail_sync(Call& call, int error) {
  with_failed_sync_.insert(call.process.id);
  files_of(call).disk.error_of_next_sync = error;
  const long result = call.dispatch();
  files_of(call).disk.error_of_next_sync = 0;
  return result;
}

void SyscallTap::report_disk_error(const Call& call, int error) const {
  note_injected_error(kernel_, call.process, StopCause::DiskError);
  SyscallEvent event{.tid = call.thread.id, .disk_error = error == ENOSPC ? "ENOSPC" : "EIO"};
  if (watch) watch(event);
}

/// If the pages of a failed sync stayed in the cache, a restarted server would take them for durable. No program that
/// uses the page cache can tell, so that would be a failure of nearly every system.
void SyscallTap::forget(const Thread& thread) {
  held_.erase(thread.id);
  if (!thread.process.status) return;
  failing_writes_.erase(thread.process.id);
  if (with_failed_sync_.erase(thread.process.id) > 0) kernel_.files->parts().disk.evict_unwritten();
}

}  // namespace faultline::kernel
