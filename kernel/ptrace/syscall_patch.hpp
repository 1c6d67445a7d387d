// syscall_patch.hpp: redirects a syscall instruction of a program to code that answers from PreparedResults.
//
// The `mov` before the instruction becomes a jump to a trampoline, which repeats the `mov` and enters a handler in the
// vDSO mapping. The handler jumps back to the syscall instruction, or past it if it knows the result. The instruction
// itself stays, so blocked threads, restarted syscalls and backtraces are unaffected. The handler uses no stack.
#pragma once
#include "kernel/ptrace/tracee.hpp"

namespace faultline::kernel {

/// A patch changes at most so many bytes, which end with the syscall instruction.
constexpr Address size_of_syscall_site = 8;

/// Patches the syscall at which the thread has stopped. Does nothing if the preceding instruction is unknown, if the
/// code is writable or generated, or if no page nearby is free.
void patch_syscall_site(Tracee&);

}  // namespace faultline::kernel
