// process_vm.cpp: process_vm_readv and process_vm_writev, between the processes of one machine.
#include "kernel/calls/call.hpp"
#include "kernel/core/lifetime.hpp"
#include "kernel/ptrace/regions.hpp"

namespace faultline::kernel {
namespace {

/// Copies one remote page at a time, because a transfer that reaches an unmapped page returns the bytes before it.
long sys_process_vm_transfer(Call& call) {
  if (call.args[5] != 0) return -EINVAL;
  const Pieces local = pieces_at(call, call.args[1], call.args[2]);
  const Pieces remote = pieces_at(call, call.args[3], call.args[4]);
  const std::size_t total = std::min(size_of(local), size_of(remote));
  if (total == 0) return 0;
  const Process* const process = call.kernel.find_process_of_thread(call.integer(0));
  if (process == &call.kernel.init) return -EPERM;
  const Thread* const target = process ? first_live_thread(call.kernel, *process) : nullptr;
  if (!target) return -ESRCH;

  std::size_t done = 0;
  try {
    for (auto [address, left] : remote) {
      while (left > 0 && done < total) {
        const std::size_t size = std::min({left, total - done, MemoryRegion::page - address % MemoryRegion::page});
        if (call.number == SYS_process_vm_readv) scatter(call, local, target->tracee.read(address, size), done);
        else target->tracee.write(address, gather(call, local, done, size));
        address += size;
        left -= size;
        done += size;
      }
    }
  } catch (const Errno&) {
    if (done == 0) throw;
  }
  return static_cast<long>(done);
}

}  // namespace

Handlers process_vm_calls() {
  return {{SYS_process_vm_readv, sys_process_vm_transfer}, {SYS_process_vm_writev, sys_process_vm_transfer}};
}

}  // namespace faultline::kernel
