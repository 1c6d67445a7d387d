#include "nodes/linux/trace/instructions.hpp"

#include <asm/prctl.h>
#include <cpuid.h>
#include <sys/syscall.h>

#include <algorithm>

namespace faultline::nodes::os {
namespace {

/// The answer of the host, without the number of the core, and without instructions that cannot be trapped and whose
/// results differ from run to run.
void answer_cpuid(user_regs_struct& registers) {
  const auto leaf = static_cast<std::uint32_t>(registers.rax), subleaf = static_cast<std::uint32_t>(registers.rcx);
  std::uint32_t a = 0, b = 0, c = 0, d = 0;
  __cpuid_count(leaf, subleaf, a, b, c, d);
  if (leaf == 1) {
    b &= 0x00ff'ffff;  // the id of the APIC
    c &= ~(1U << 30);  // rdrand
  } else if (leaf == 7 && subleaf == 0) {
    b &= ~(1U << 18 | 1U << 11 | 1U << 4);  // rdseed, and transactions, which interrupts abort
    c &= ~(1U << 22 | 1U << 5);             // rdpid and tpause
  } else if (leaf == 0xb || leaf == 0x1f || leaf == 0x8000'0026) {
    d = 0;  // the id of the APIC
  } else if (leaf == 0x8000'0001) {
    c &= ~(1U << 29);  // mwaitx
  } else if (leaf == 0x8000'0008) {
    b &= ~(1U << 4);  // rdpru
  } else if (leaf == 0x8000'001e) {
    a = 0, b &= ~0xffU, c &= ~0xffU;  // the ids of the APIC, the core and the node
  }
  registers.rax = a, registers.rbx = b, registers.rcx = c, registers.rdx = d;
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

bool answer_instruction(Tracee& tracee, std::uint64_t ticks) {
  if (tracee.signal_info().si_code != SI_KERNEL) return false;
  user_regs_struct& registers = tracee.registers;
  if (is_next_instruction(tracee, "\x0f\xa2")) {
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
  registers.eflags &= ~0x1'0000ULL;  // the resume flag, which the fault has set
  return true;
}

}  // namespace faultline::nodes::os
