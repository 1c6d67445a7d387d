#include "kernel/ptrace/instructions.hpp"

#include <asm/prctl.h>
#include <sys/syscall.h>

#include <algorithm>

#include "kernel/ptrace/cpu_profile.hpp"

namespace faultline::kernel {
namespace {

void answer_cpuid(user_regs_struct& registers) {
  const CpuidResult result =
      cpuid_of_profile(static_cast<std::uint32_t>(registers.rax), static_cast<std::uint32_t>(registers.rcx));
  registers.rax = result.eax;
  registers.rbx = result.ebx;
  registers.rcx = result.ecx;
  registers.rdx = result.edx;
}

bool is_next_instruction(const Tracee& tracee, std::string_view code) {
  try {
    return tracee.read(tracee.registers.rip, code.size()) == code;
  } catch (const Errno&) {
    return false;
  }
}

}  // namespace

bool trap_cpuid(Tracee& tracee, std::uint64_t calls) {
  if (tracee.calls_with_trapped_cpuid == 0 && tracee.run(SYS_arch_prctl, {ARCH_SET_CPUID, 0}) != 0) return false;
  tracee.calls_with_trapped_cpuid = std::max(tracee.calls_with_trapped_cpuid, calls);
  return true;
}

void count_call_for_cpuid(Tracee& tracee) {
  const bool is_vsyscall = static_cast<std::int64_t>(tracee.registers.rip) < 0;  // it cannot become another call
  if (tracee.calls_with_trapped_cpuid == 0 || is_vsyscall) return;
  if (--tracee.calls_with_trapped_cpuid == 0) tracee.run(SYS_arch_prctl, {ARCH_SET_CPUID, 1});
}

bool is_at_cpuid(const Tracee& tracee) { return is_next_instruction(tracee, "\x0f\xa2"); }

bool answer_instruction(Tracee& tracee, std::uint64_t ticks) {
  if (tracee.signal_info().si_code != SI_KERNEL) return false;
  user_regs_struct& registers = tracee.registers;
  if (is_at_cpuid(tracee)) {
    answer_cpuid(registers);
    tracee.calls_with_trapped_cpuid = std::max(tracee.calls_with_trapped_cpuid, calls_after_new_code);
  } else {
    const bool has_core = !is_next_instruction(tracee, "\x0f\x31");
    if (has_core && !is_next_instruction(tracee, "\x0f\x01\xf9")) return false;
    registers.rax = ticks & 0xffff'ffff;
    registers.rdx = ticks >> 32;
    if (has_core) registers.rcx = 0, registers.rip += 1;
  }
  registers.rip += 2;
  registers.eflags &= ~resume_flag;  // the fault has set it
  return true;
}

}  // namespace faultline::kernel
