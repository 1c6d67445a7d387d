// instructions.hpp: answers the instructions whose results would come from the host. They raise SIGSEGV.
#pragma once
#include "kernel/ptrace/tracee.hpp"

namespace faultline::kernel {

// In a virtual machine, the trap of cpuid doubles the cost of each stop. But programs look at the processor soon after
// they have loaded code. So the trap ends when a thread has made so many calls without new code and without cpuid.
constexpr std::uint64_t calls_after_new_code = 256;

/// Returns false if the processor or the kernel cannot do it.
bool trap_cpuid(Tracee&, std::uint64_t calls = calls_after_new_code);
/// For a thread whose call was answered without the real kernel. Counts the call, and may end the trap.
void count_call_for_cpuid(Tracee&);

bool is_at_cpuid(const Tracee&);
/// At a stop with SIGSEGV. Returns false if the cause is not rdtsc, rdtscp or cpuid. `ticks` is the result of rdtsc.
bool answer_instruction(Tracee&, std::uint64_t ticks);

}  // namespace faultline::kernel
