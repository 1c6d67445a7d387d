// ptrace.cpp: the part of ptrace with which LeakSanitizer suspends threads and scans their registers for pointers.
#include <elf.h>
#include <sys/ptrace.h>

#include "kernel/calls/call.hpp"

namespace faultline::kernel {
namespace {

long ptrace_attach(Call& call) {
  Thread* const target = call.kernel.find_thread(call.integer(1));
  if (!target) return -ESRCH;
  if (target->traced_by != 0 || &target->process == &call.process) return -EPERM;
  target->traced_by = call.process.id;
  target->has_unreported_stop = true;
  return 0;
}

Thread& attached_thread(const Call& call) {
  Thread* const target = call.kernel.find_thread(call.integer(1));
  if (!target || target->traced_by != call.process.id) throw Errno{ESRCH};
  return *target;
}

long ptrace_getregset(Call& call) {
  const Tracee& target = attached_thread(call).tracee;
  const int set = call.integer(2);
  if (set != NT_PRSTATUS && set != NT_FPREGSET) return -ENODEV;  // as on a CPU without these registers
  const std::string bytes = set == NT_PRSTATUS ? std::string(bytes_of(target.registers)) : target.vector_registers();
  auto buffer = call.tracee.get<Piece>(call.args[3]);
  buffer.size = std::min(buffer.size, bytes.size());
  scatter(call, {buffer}, bytes);
  call.tracee.put(call.args[3], buffer);
  return 0;
}

long sys_ptrace(Call& call) {
  switch (call.integer(0)) {
    case PTRACE_ATTACH:
      return ptrace_attach(call);
    case PTRACE_GETREGS:
      call.tracee.put(call.args[3], attached_thread(call).tracee.registers);
      return 0;
    case PTRACE_GETREGSET:
      return ptrace_getregset(call);
    case PTRACE_DETACH:
      if (call.args[3] != 0) return call.lacks("to detach with a signal", EIO);
      attached_thread(call).traced_by = 0;
      return 0;
    default:
      return call.lacks("with the request " + std::to_string(call.integer(0)));
  }
}

}  // namespace

Handlers ptrace_calls() { return {{SYS_ptrace, sys_ptrace}}; }

}  // namespace faultline::kernel
