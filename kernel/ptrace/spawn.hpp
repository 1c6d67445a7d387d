// spawn.hpp: makes a real process that is traced, filtered, and inherits nothing from the shell of the user.
#pragma once
#include <sys/ptrace.h>

#include "kernel/ptrace/tracee.hpp"

namespace faultline::kernel {

/// An anonymous mapping of this size or more stops the thread, because the host might find it too large for its memory.
constexpr std::uint32_t large_mapping = 1U << 30;
constexpr std::uint64_t initial_stack_limit = 8 << 20;
/// Tracee::filter_data() of an allocation that stops only because a host limit could make it fail unnoticed.
constexpr std::uint32_t watched_allocation = 1;
constexpr long ptrace_options = PTRACE_O_TRACESECCOMP | PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK |
                                PTRACE_O_TRACEEXEC | PTRACE_O_TRACESYSGOOD | PTRACE_O_EXITKILL;

/// The process is stopped at a call, and has `shared`, a SharedLayout of this process, at its usual address. Both
/// arguments may be null. Throws std::runtime_error with one sentence that names what the host forbids.
Tracee spawn_isolated(const char* folder, void* shared);

}  // namespace faultline::kernel
